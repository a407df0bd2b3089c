package dev.garrison.spark;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.spark.Partitioner;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaFutureAction;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * One run on Spark. The driver runs the parameter server. Each node is an ordinary task, which
 * Spark starts again by itself when it fails; a barrier stage would restart them all. Parameters
 * and proposals do not pass through Spark.
 *
 * @param words the runner's options
 * @param admitsNodes whether the driver does the work of rank 0, which needs a run with credentials
 * @param started gets the server once it runs
 */
record Job(
    JavaSparkContext spark,
    Installation programs,
    int nodes,
    List<String> words,
    boolean admitsNodes,
    Consumer<Child> started) {
  private static final int END_SECONDS = 15;

  /**
   * Trains on data that the options name, and returns the server, which has ended.
   *
   * @throws ExecutionException if Spark has ended the nodes; the server has ended then too
   */
  Child run() throws IOException, InterruptedException, ExecutionException {
    return train(tickets -> List.of(withoutShards(spark, programs, tickets, List.copyOf(words))));
  }

  /** The same on Spark's table. */
  Child run(SparkTable table) throws IOException, InterruptedException, ExecutionException {
    return train(tickets ->
        tickets.stream()
            .map(ticket -> withShards(spark, programs, table, ticket, nodes, words))
            .toList());
  }

  private static JavaFutureAction<Void> withoutShards(
      JavaSparkContext spark,
      Installation programs,
      List<Desk.Ticket> tickets,
      List<String> words) {
    int nodes = tickets.size();
    return spark
        .parallelize(tickets, nodes)
        .foreachAsync(ticket -> serve(programs, ticket, nodes, words, Map.of()));
  }

  /**
   * Each such node is a job of its own. Spark recomputes lost rows by repeating their stage, and
   * would otherwise start the healthy nodes again too.
   */
  private static JavaFutureAction<Void> withShards(
      JavaSparkContext spark,
      Installation programs,
      SparkTable table,
      Desk.Ticket ticket,
      int nodes,
      List<String> words) {
    Columns columns = table.columns();
    Partitioner workers = table.workers();
    // The ticket goes as data, since every executor can fetch a task's code
    return spark
        .parallelize(List.of(ticket), 1)
        .zipPartitions(
            table.ofNode(ticket.node(), nodes),
            (own, rows) -> {
              try (ShardFolder folder = ShardFolder.create(programs)) {
                folder.writeShards(columns, rows, workers);
                serve(programs, own.next(), nodes, words, folder.variables());
              }
              return Collections.<String>emptyIterator();
            })
        .foreachAsync(nothing -> {});
  }

  private Child train(Function<List<Desk.Ticket>, List<JavaFutureAction<Void>>> startNodes)
      throws IOException, InterruptedException, ExecutionException {
    List<JavaFutureAction<Void>> jobs = List.of();
    try (Meeting meeting = Meeting.create()) {
      Child server;
      try (Desk desk = Desk.open(spark.sc(), meeting, nodes)) {
        jobs = startNodes.apply(desk.tickets());
        String host = spark.getConf().get("spark.driver.host");
        server = admitsNodes ? runInPlaceOfRank(meeting, host, jobs) : runRank(meeting, host, jobs);
      }
      try {
        for (JavaFutureAction<Void> job : jobs) {
          job.get(END_SECONDS, TimeUnit.SECONDS);
        }
      } catch (TimeoutException e) {
        programs.forward("info: a node has not ended with the run, and is cancelled");
      }
      return server;
    } finally {
      jobs.stream().filter(job -> !job.isDone()).forEach(job -> job.cancel(true));
    }
  }

  /**
   * Runs rank 0, which starts the server and shields it from signals, until it or a node's job
   * ends.
   */
  private Child runRank(Meeting meeting, String host, List<JavaFutureAction<Void>> jobs)
      throws IOException, InterruptedException {
    try (Child server = meeting.start(programs, 0, nodes + 1, host, words, Map.of())) {
      started.accept(server);
      while (goesOn(server, jobs)) {}
      return server;
    }
  }

  /** Runs the server itself for as long, and admits the nodes here. */
  @SuppressWarnings("try")
  private Child runInPlaceOfRank(Meeting meeting, String host, List<JavaFutureAction<Void>> jobs)
      throws IOException, InterruptedException {
    List<String> args = meeting.arguments(words);
    Map<String, String> variables = Meeting.variables(0, nodes + 1, host);
    List<String> command =
        new ArrayList<>(programs.command("dev.garrison.runner.Main", "--end-with-stdin"));
    command.addAll(programs.library().serverArguments(args, variables));
    Supplier<byte[]> admission = programs.library().admitNodes(args, variables);
    try (Closeable rank = (Closeable) admission;
        Child server = new Child(command, variables, programs::forward)) {
      started.accept(server);
      do {
        server.send(admission.get());
      } while (goesOn(server, jobs));
      return server;
    }
  }

  private static boolean goesOn(Child server, List<JavaFutureAction<Void>> jobs)
      throws InterruptedException {
    return !server.awaitBriefly() && jobs.stream().noneMatch(JavaFutureAction::isDone);
  }

  /** A task. It throws if its node ends before the run does, so that Spark starts it again. */
  private static void serve(
      Installation programs,
      Desk.Ticket ticket,
      int nodes,
      List<String> words,
      Map<String, String> variables)
      throws IOException, InterruptedException {
    int node = ticket.node();
    TaskContext task = TaskContext.get();
    String host = SparkEnv.get().blockManager().blockManagerId().host();
    try (Meeting meeting = Meeting.create();
        Child child = meeting.start(programs, node + 1, nodes + 1, host, words, variables)) {
      while (!task.isInterrupted()) {
        boolean ended = child.awaitBriefly();
        String[] answer =
            Desk.ask(ticket, task.taskAttemptId(), meeting.read(Meeting.fromNode(node)));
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
