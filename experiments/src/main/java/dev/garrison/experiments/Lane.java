package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;

/**
 * Computes gradients one after the other.
 *
 * @deprecated use {@link GradientComputer}
 */
@Deprecated
public abstract sealed class Lane implements AutoCloseable permits GradientComputer {
  Lane() {}

  /** Writes the gradient of a batch to {@code out}, and returns the loss. */
  public abstract float gradient(Parameters parameters, Batch batch, Seed seed, float[] out);

  @Override
  public abstract void close();
}
