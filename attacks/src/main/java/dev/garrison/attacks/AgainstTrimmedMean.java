package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Seed;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** {@link Adaptive} against rules that look at each coordinate. One thread at a time. */
final class AgainstTrimmedMean {
  private final Seed seed;
  private float[] extreme = {};

  AgainstTrimmedMean(Seed seed) {
    this.seed = seed;
  }

  /** Fills the forged rows, each with draws of its own. */
  void forge(Proposals honest, float[] mean, float[][] forged) {
    extreme = Vectors.sized(extreme, mean.length);
    float[][] rows = honest.rows();
    ColumnBlocks.forEach(
        mean.length,
        (from, to, block) -> {
          for (int k = from; k < to; k++) {
            extreme[k] = extreme(rows, k, mean[k]);
          }
        });
    IntStream.range(0, forged.length)
        .parallel()
        .forEach(
            row -> draw(seed.derive("adaptive", honest.step(), row).random(), mean, forged[row]));
  }

  /** The finite honest value farthest against the mean's sign; 0 if none is finite. */
  private static float extreme(float[][] rows, int column, float mean) {
    float extreme = Float.NaN;
    for (float[] row : rows) {
      float value = row[column];
      if (Float.isFinite(value)
          && (Float.isNaN(extreme) || (mean > 0 ? value < extreme : value > extreme))) {
        extreme = value;
      }
    }
    return Float.isNaN(extreme) ? 0 : extreme;
  }

  private void draw(SplittableRandom random, float[] mean, float[] out) {
    for (int k = 0; k < out.length; k++) {
      double share = random.nextDouble();
      // Beyond the extreme, away from where the mean points: twice as far or half as far from 0
      boolean outwards = extreme[k] > 0 == mean[k] < 0;
      double end = outwards ? 2.0 * extreme[k] : extreme[k] / 2.0;
      out[k] = mean[k] == 0 ? 0 : (float) (extreme[k] + share * (end - extreme[k]));
    }
  }
}
