package dev.garrison.spark;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
        .setIfMissing("spark.task.maxFailures", "100");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      return train(spark, nodes, words);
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

  private static int train(JavaSparkContext spark, int nodes, List<String> words)
      throws IOException, InterruptedException {
    Meeting meeting = Meeting.create();
    Relay.Desk desk = new Relay.Desk(meeting, nodes);
    Relay.open(desk);
    JavaFutureAction<Void> tasks =
        spark
            .parallelize(desk.tickets(), nodes)
            .foreachAsync(ticket -> serve(ticket, nodes, words));
    Child server = meeting.start(0, nodes + 1, spark.getConf().get("spark.driver.host"), words);
    // In place of the JVM's shutdown, in which Spark would end the nodes before the run has saved
    for (String name : List.of("INT", "TERM")) {
      Signal.handle(new Signal(name), signal -> server.close());
    }
    try (server) {
      while (!server.awaitBriefly() && !tasks.isDone()) {}
    }
    desk.close();
    try {
      tasks.get(END_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      tasks.cancel(true);
    } catch (ExecutionException e) {
      System.err.println(
          "error: Spark has ended the nodes: "
              + e.getCause().toString().lines().findFirst().orElse(""));
      return Math.max(1, server.status());
    }
    return server.status();
  }

  /** A task. It throws if its node ends before the run does, so that Spark starts it again. */
  private static void serve(Relay.Ticket ticket, int nodes, List<String> words) throws Exception {
    int node = ticket.node();
    Meeting meeting = Meeting.create();
    TaskContext task = TaskContext.get();
    String host = SparkEnv.get().blockManager().blockManagerId().host();
    try (Child child = meeting.start(node + 1, nodes + 1, host, words)) {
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
