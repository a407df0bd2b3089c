package dev.garrison.spark;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkContext;

/** How many tasks Spark can run at once. Each node occupies one slot for the whole run. */
final class Slots {
  /** Less than the server waits for its nodes. */
  private static final int WAIT_SECONDS = 25;

  private Slots() {}

  /** Those that have registered, without the driver; at least 1. */
  static int executors(SparkContext spark) {
    return Math.max(1, spark.statusTracker().getExecutorInfos().length - 1);
  }

  /** Says so if the nodes do not fit, after a wait for executors that are still starting. */
  static Optional<String> shortage(SparkContext spark, int nodes) throws InterruptedException {
    if (!spark.isLocal()) {
      if (spark.getConf().getBoolean("spark.dynamicAllocation.enabled", false)) {
        // The nodes' tasks bring their executors
        return Optional.empty();
      }
      for (int waited = 0; count(spark) < nodes && waited < WAIT_SECONDS; waited++) {
        TimeUnit.SECONDS.sleep(1);
      }
    }
    int slots = count(spark);
    return slots >= nodes
        ? Optional.empty()
        : Optional.of("%d nodes need as many task slots, and Spark has %d".formatted(nodes, slots));
  }

  static int count(SparkContext spark) {
    return spark.maxNumConcurrentTasks(spark.resourceProfileManager().defaultResourceProfile());
  }
}
