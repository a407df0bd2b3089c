package dev.garrison.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.spark.SparkConf;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaFutureAction;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * The driver of {@code bin/sweep --on spark}. Each task makes one run, and Spark tries a task again
 * if it dies.
 */
public final class Sweep {
  private Sweep() {}

  /**
   * Runs the tasks, until they are done or standard input ends.
   *
   * @param words the number of tasks, and their command for a shell
   */
  public static void main(String[] words) throws InterruptedException, ExecutionException {
    if (words.length != 2 || !words[0].matches("[1-9]\\d{0,8}")) {
      System.exit(new Refusal("this is started by bin/sweep GRID.json --on spark").report());
    }
    int count = Integer.parseInt(words[0]);
    SparkConf conf = new SparkConf().set("spark.speculation", "false");
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      JavaFutureAction<Void> tasks =
          spark.parallelize(Collections.nCopies(count, words[1]), count).foreachAsync(Sweep::work);
      // A driver in the cluster has no input from the sweep
      if (!conf.get("spark.submit.deployMode", "").equals("cluster")) {
        cancelWithInput(tasks);
      }
      tasks.get();
    } catch (CancellationException e) {
      System.err.println("info: the sweep has ended");
    }
  }

  private static void cancelWithInput(Future<?> tasks) {
    Thread watcher =
        new Thread(
            () -> {
              try {
                System.in.readAllBytes();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              } finally {
                tasks.cancel(true);
              }
            },
            "standard input");
    watcher.setDaemon(true);
    watcher.start();
  }

  private static void work(String command) throws IOException, InterruptedException {
    Child run = new Child(List.of("/bin/sh", "-c", command), Map.of(), System.out::println);
    try (run) {
      while (!run.awaitBriefly() && !TaskContext.get().isInterrupted()) {}
    }
    if (run.status() != 0) {
      throw new IOException("the run ended with status " + run.status() + " " + run.outcome());
    }
  }
}
