package dev.garrison.spark;

import java.util.Optional;
import org.apache.spark.SparkConf;

/** The memory of a task's child process, where the executor's container has a limit. */
final class ChildMemory {
  private static final String OVERHEAD = "spark.executor.memoryOverhead";

  private ChildMemory() {}

  /**
   * A JVM option with the task's share of the overhead. Without it, the child would size its heap
   * by the whole container.
   */
  static Optional<String> option(SparkConf conf) {
    if (!conf.contains(OVERHEAD) || !conf.get("spark.master", "").matches("yarn|k8s:.*")) {
      return Optional.empty();
    }
    int tasks =
        Math.max(1, conf.getInt("spark.executor.cores", 1) / conf.getInt("spark.task.cpus", 1));
    return Optional.of("-XX:MaxRAM=" + conf.getSizeAsMb(OVERHEAD) / tasks + "m");
  }
}
