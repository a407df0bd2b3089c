package dev.garrison.experiments;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;

/**
 * What computes for {@link GradientComputer#addClipped}, which has checked the arguments. One
 * thread at a time.
 */
interface ClippedSum extends AutoCloseable {
  /** Adds the examples in [from, to), and returns the sum of their finite losses. */
  double add(
      Parameters parameters, Batch batch, int from, int to, Seed seed, double clip, double[] sum);

  /**
   * Like {@link #add} for the first examples, each multiplied by its class's weight after clipping.
   */
  default double addWeighted(
      Parameters parameters,
      Batch batch,
      int count,
      Seed seed,
      double clip,
      ImmutableDoubleArray classWeights,
      double[] sum) {
    double[] one = new double[sum.length];
    double losses = 0;
    for (int i = 0; i < count; i++) {
      losses += add(parameters, batch, i, i + 1, seed, clip, one);
      double weight = classWeights.get((int) batch.targets()[i]);
      for (int k = 0; k < sum.length; k++) {
        sum[k] += weight * one[k];
        one[k] = 0;
      }
    }
    return losses;
  }

  @Override
  void close();
}
