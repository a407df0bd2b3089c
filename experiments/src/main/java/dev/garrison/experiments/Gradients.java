package dev.garrison.experiments;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import java.util.List;

/**
 * What computes for a {@link GradientComputer}, which has checked the arguments' lengths. One
 * thread at a time.
 */
interface Gradients extends AutoCloseable {
  float gradient(Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics);

  /** Computes several gradients at the same parameters, and returns their losses. */
  default float[] gradients(Parameters parameters, List<BatchGradient> wanted) {
    float[] losses = new float[wanted.size()];
    for (int k = 0; k < losses.length; k++) {
      losses[k] = gradient(parameters, wanted.get(k));
    }
    return losses;
  }

  default float gradient(Parameters parameters, BatchGradient wanted) {
    Row out = wanted.out();
    boolean isHeap = out.space().isHeap();
    float[] values = isHeap ? out.values() : new float[out.dimension()];
    float loss = gradient(parameters, wanted.batch(), wanted.seed(), values, wanted.statistics());
    if (!isHeap) {
      Row.of(values).copyTo(out);
    }
    return loss;
  }

  @Override
  default void close() {}
}
