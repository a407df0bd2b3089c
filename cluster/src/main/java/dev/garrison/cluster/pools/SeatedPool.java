package dev.garrison.cluster.pools;

import dev.garrison.cluster.WorkerPool;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A pool whose worker ids are seats, which can change hands. The training loop calls it. */
public interface SeatedPool extends WorkerPool {
  /** Has a listener told, from within {@link #step}, of each seat that has lost its holder. */
  void whenVacated(IntConsumer listener);

  /** Has a listener told, at the end of {@link #step}, which seats have answered. */
  void whenAnswered(Consumer<int[]> listener);

  /** The examples that each seat's holder claims to have, at least 1; 0 for an empty seat. */
  long[] claims();

  /** Whether a step was given up for good, because too few holders have privacy budget left. */
  default boolean isSpent() {
    return false;
  }
}
