package dev.garrison.runner.trainers.peers;

import dev.garrison.core.UserException;
import java.util.Optional;

/** An exchange of all nodes at once. It refuses meetings, and neighbours in other processes. */
interface CollectiveExchange extends Exchange {
  @Override
  default void meet(
      long time, int one, int other, float[][] models, float[][] sent, Optional<Liars> liars) {
    throw allAtOnce();
  }

  @Override
  default void hear(long round, int node, int[] expected, float[][] said, float[][] models) {
    throw allAtOnce();
  }

  private static RuntimeException allAtOnce() {
    return new UserException("algorithm: this one needs all nodes at once, in one process");
  }
}
