package dev.garrison.spark;

import java.util.Optional;

/** Says what f covers in Spark's terms, since f itself counts workers. */
final class Tolerance {
  private Tolerance() {}

  /**
   * Returns the statement, or empty if f is 0 and promises nothing.
   *
   * @param nodes the tasks that take the workers in turn
   * @param executors those that take the nodes in turn; 0 under a local master
   */
  static Optional<String> statement(
      int f, int workers, boolean bySource, int nodes, int executors) {
    if (f == 0) {
      return Optional.empty();
    }
    String sources =
        bySource
            ? count(f, "bad source")
            : "no bad source, since every worker has rows of all sources unless you set sourceCol";
    return Optional.of(
        "f=%d covers %s; it covers %s"
            .formatted(
                f,
                sources,
                executors == 0
                    ? "no faulty executor, since a local master runs all workers on the driver"
                    : ofExecutors(f, workers, nodes, executors)));
  }

  private static String ofExecutors(int f, int workers, int nodes, int executors) {
    int[] loads = new int[Math.min(nodes, executors)];
    for (int worker = 0; worker < workers; worker++) {
      loads[worker % nodes % loads.length]++;
    }
    // The loads descend, so these are the executors whose faults count most
    int covered = 0;
    int spent = 0;
    while (covered < loads.length && spent + loads[covered] <= f) {
      spent += loads[covered++];
    }
    return "%s in training, since one runs %d of the %d workers"
        .formatted(count(covered, "faulty executor"), loads[0], workers);
  }

  private static String count(int number, String noun) {
    return number == 0 ? "no " + noun : "at most " + number + " " + noun + (number == 1 ? "" : "s");
  }
}
