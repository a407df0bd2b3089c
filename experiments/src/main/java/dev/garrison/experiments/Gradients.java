package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;

/**
 * What computes for a {@link GradientComputer}, which has checked the arguments' lengths. One
 * thread at a time.
 */
interface Gradients extends AutoCloseable {
  float gradient(Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics);

  @Override
  default void close() {}
}
