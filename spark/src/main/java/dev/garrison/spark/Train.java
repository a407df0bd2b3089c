package dev.garrison.spark;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaFutureAction;
import org.apache.spark.api.java.JavaSparkContext;
import sun.misc.Signal;

/**
 * One run on Spark. The driver runs the parameter server. Each node is an ordinary task, which
 * Spark starts again by itself when it fails; a barrier stage would restart them all. Parameters
 * and proposals do not pass through Spark.
 */
public final class Train {
  private static final String NODES = "spark.garrison.nodes";
  private static final int END_SECONDS = 15;

  private Train() {}

  /**
   * Trains, and ends the process with the runner's status.
   *
   * @param words the runner's options
   */
  public static void main(String[] words) throws IOException, InterruptedException {
    int status;
    try {
      status = run(InlineConfig.of(words));
    } catch (Refusal e) {
      status = e.report();
    }
    // YARN takes any call of exit for a failure
    if (status != 0) {
      System.exit(status);
    }
  }

  private static int run(List<String> words) throws IOException, InterruptedException {
    SparkConf conf = new SparkConf();
    Archive.check(conf);
    int nodes = nodes(conf);
    Optional<TableSettings> table = TableSettings.of(conf::get, words, nodes);
    if (conf.get("spark.submit.deployMode", "").equals("cluster")) {
      Folders.checkLasting(String.join(" ", words));
    }
    boolean encrypted =
        conf.getBoolean("spark.network.crypto.enabled", false)
            || conf.getBoolean("spark.ssl.rpc.enabled", false);
    if (!(conf.getBoolean("spark.authenticate", false) && encrypted)
        && !words.contains("--insecure")) {
      throw new Refusal(
          "anybody could ask this driver for a certificate; set spark.authenticate and"
              + " spark.network.crypto.enabled, or give --insecure on one machine");
    }
    conf.set("spark.plugins", conf.get("spark.plugins", "") + "," + Relay.class.getName())
        .set("spark.speculation", "false")
        .setIfMissing("spark.stage.maxConsecutiveAttempts", "100")
        .setIfMissing("spark.task.maxFailures", "100");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      if (table.isEmpty()) {
        return train(
            spark,
            nodes,
            words,
            tickets ->
                List.of(
                    spark
                        .parallelize(tickets, nodes)
                        .foreachAsync(ticket -> serve(ticket, nodes, words, Map.of()))));
      }
      SparkTable data = SparkTable.prepare(table.get());
      List<String> all =
          Stream.concat(words.stream(), Stream.of("--dataset", data.dataset())).toList();
      int status =
          train(
              spark,
              nodes,
              all,
              tickets ->
                  tickets.stream()
                      .map(ticket -> startWithShards(spark, data, ticket, nodes, all))
                      .toList());
      // Spark's own log has buried them by now
      data.warnings().forEach(System.err::println);
      return status;
    }
  }

  private static int nodes(SparkConf conf) {
    String nodes = conf.get(NODES, conf.get("spark.executor.instances", ""));
    if (!nodes.matches("[1-9][0-9]{0,4}")) {
      throw new Refusal(
          "%s: expected the number of nodes, got \"%s\"; give --conf %s=4"
              .formatted(NODES, nodes, NODES));
    }
    return Integer.parseInt(nodes);
  }

  /**
   * Each such node is a job of its own. Spark recomputes lost rows by repeating their stage, and
   * would otherwise start the healthy nodes again too.
   */
  private static JavaFutureAction<Void> startWithShards(
      JavaSparkContext spark,
      SparkTable table,
      Relay.Ticket ticket,
      int nodes,
      List<String> words) {
    Columns columns = table.columns();
    int workers = table.shards().getNumPartitions();
    // The ticket goes as data, since every executor can fetch a task's code
    return spark
        .parallelize(List.of(ticket), 1)
        .zipPartitions(
            table.ofNode(ticket.node(), nodes),
            (own, rows) -> {
              try (ShardFolder folder = ShardFolder.create()) {
                folder.writeShards(columns, rows, workers);
                serve(own.next(), nodes, words, folder.variables());
              }
              return Collections.<String>emptyIterator();
            })
        .foreachAsync(nothing -> {});
  }

  private static int train(
      JavaSparkContext spark,
      int nodes,
      List<String> words,
      Function<List<Relay.Ticket>, List<JavaFutureAction<Void>>> startNodes)
      throws IOException, InterruptedException {
    Meeting meeting = Meeting.create();
    Relay.Desk desk = new Relay.Desk(meeting, nodes);
    Relay.open(desk);
    List<JavaFutureAction<Void>> jobs = startNodes.apply(desk.tickets());
    Child server =
        meeting.start(0, nodes + 1, spark.getConf().get("spark.driver.host"), words, Map.of());
    // In place of the JVM's shutdown, in which Spark would end the nodes before the run has saved
    for (String name : List.of("INT", "TERM")) {
      Signal.handle(new Signal(name), signal -> server.close());
    }
    try (server) {
      while (!server.awaitBriefly() && jobs.stream().noneMatch(JavaFutureAction::isDone)) {}
    }
    desk.close();
    try {
      for (JavaFutureAction<Void> job : jobs) {
        job.get(END_SECONDS, TimeUnit.SECONDS);
      }
    } catch (TimeoutException e) {
      jobs.forEach(job -> job.cancel(true));
    } catch (ExecutionException e) {
      System.err.println(
          "error: Spark has ended the nodes: "
              + e.getCause().toString().lines().findFirst().orElse(""));
      return Math.max(1, server.status());
    }
    return server.status();
  }

  /** A task. It throws if its node ends before the run does, so that Spark starts it again. */
  private static void serve(
      Relay.Ticket ticket, int nodes, List<String> words, Map<String, String> variables)
      throws Exception {
    int node = ticket.node();
    Meeting meeting = Meeting.create();
    TaskContext task = TaskContext.get();
    String host = SparkEnv.get().blockManager().blockManagerId().host();
    try (Child child = meeting.start(node + 1, nodes + 1, host, words, variables)) {
      while (!task.isInterrupted()) {
        boolean ended = child.awaitBriefly();
        String[] answer =
            (String[])
                Relay.executor()
                    .ask(
                        new Relay.Post(
                            ticket, task.taskAttemptId(), meeting.read(Meeting.fromNode(node))));
        if (answer.length == 0) {
          return;
        }
        if (ended) {
          throw new IOException(
              "node %d ended with status %d %s".formatted(node, child.status(), child.outcome()));
        }
        meeting.write(Meeting.toNode(node), answer);
      }
    }
  }
}
