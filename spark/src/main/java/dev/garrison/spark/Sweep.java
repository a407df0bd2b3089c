package dev.garrison.spark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.spark.SparkConf;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * Many runs on Spark, each a task in one process. Spark tries a run again if its machine fails, but
 * not after a mistake in its options or a model that diverged.
 */
public final class Sweep {
  /** The runner's exit statuses that another try would repeat. */
  private static final Set<Integer> FINAL = Set.of(0, 2, 3);

  private Sweep() {}

  /**
   * Prints each run's result behind the number of its line. Exit status 1 if a run has none.
   *
   * @param words a file with the runner's options for one run on each line, split at spaces
   */
  public static void main(String[] words) throws IOException {
    int status;
    try {
      status = run(words);
    } catch (Refusal e) {
      status = e.report();
    }
    if (status != 0) {
      System.exit(status);
    }
  }

  private static int run(String... words) throws IOException {
    if (words.length != 1 || !Files.isRegularFile(Path.of(words[0]))) {
      throw new Refusal("expected a file with one run on each line, got " + List.of(words));
    }
    List<String> lines = Files.readAllLines(Path.of(words[0]));
    List<Integer> runs =
        IntStream.range(0, lines.size())
            .filter(k -> !lines.get(k).matches("\\s*(#.*)?"))
            .boxed()
            .toList();
    runs.forEach(k -> Folders.checkLasting(lines.get(k)));
    SparkConf conf = new SparkConf().set("spark.speculation", "false");
    Archive.check(conf);
    try (JavaSparkContext spark = new JavaSparkContext(conf)) {
      List<String> outcomes =
          spark.parallelize(runs, Math.max(1, runs.size())).map(k -> train(lines.get(k))).collect();
      for (int k = 0; k < runs.size(); k++) {
        System.out.println("line " + (runs.get(k) + 1) + ": " + outcomes.get(k));
      }
      return outcomes.stream().allMatch(outcome -> outcome.startsWith("result: ")) ? 0 : 1;
    }
  }

  private static String train(String line) throws IOException, InterruptedException {
    Child run = new Child("runner", List.of(line.strip().split("\\s+")), Map.of());
    try (run) {
      while (!run.awaitBriefly() && !TaskContext.get().isInterrupted()) {}
    }
    if (!FINAL.contains(run.status())) {
      throw new IOException("the run ended with status " + run.status() + " " + run.outcome());
    }
    return run.outcome();
  }
}
