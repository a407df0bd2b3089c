package dev.garrison.cluster.update;

import dev.garrison.core.Batch;
import java.util.function.ObjIntConsumer;

/** The examples of one worker's gradients. One thread at a time. */
interface Samples extends AutoCloseable {
  /**
   * Hands a sample over in batches, after any poisoning, each with the number of its slots that
   * count.
   */
  void read(GradientRequest request, ObjIntConsumer<Batch> reader);

  /** May read the next sample now, if it has at most this many values. */
  default void readAhead(int maximum) {}

  @Override
  void close();
}
