package dev.garrison.spark;

import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;

/** The memory of a task's child process, where the executor's container has a limit. */
final class ChildMemory {
  private static final String OVERHEAD = "spark.executor.memoryOverhead";

  private ChildMemory() {}

  /**
   * A JVM option with the task's share of the overhead. Without it, the child would size its heap
   * by the whole container.
   *
   * @param setting Spark's value for a key, or else a default
   * @param mebibytes its size for a key
   */
  static Optional<String> option(BinaryOperator<String> setting, ToLongFunction<String> mebibytes) {
    if (setting.apply(OVERHEAD, "").isEmpty()
        || !setting.apply("spark.master", "").matches("yarn|k8s:.*")) {
      return Optional.empty();
    }
    int tasks =
        Integer.parseInt(setting.apply("spark.executor.cores", "1"))
            / Integer.parseInt(setting.apply("spark.task.cpus", "1"));
    return Optional.of("-XX:MaxRAM=" + mebibytes.applyAsLong(OVERHEAD) / Math.max(1, tasks) + "m");
  }
}
