package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Turns one forged row x into b rows that differ, and whose mean is still x.
 *
 * <p>Formula: row k is x + t·max(‖σ‖, ‖x − μ‖)·(e_k − ē)⊙σ/‖σ‖, for the separation t and the honest
 * mean μ and deviation σ. The e_k are fixed patterns of noise with variance 1, and ē is their mean.
 * At t = 1, two such rows are about as far apart as two honest ones, and a long row's offsets grow
 * with it, so that its angles to the others remain. The patterns are the same at every step, so the
 * attackers' histories differ too.
 *
 * <p>Not thread-safe. Keeps b + 3 vectors.
 */
final class SeparatedRows {
  /** Uniform noise in [−√3, √3) has variance 1. Unlike signs, it does not repeat in short rows. */
  private static final double NOISE_BOUND = Math.sqrt(3);

  private final HonestSpread spread = new HonestSpread();
  private final List<float[]> patterns = new ArrayList<>();
  private float[] meanPattern = {};
  private int attackers;
  private double radius;

  /** Prepares a step at which so many rows are forged. */
  void prepare(Proposals honest, int count) {
    int d = honest.dimension();
    spread.compute(honest);
    radius = RowNorms.of(spread.deviation());
    if (meanPattern.length != d) {
      patterns.clear();
      meanPattern = new float[d];
      attackers = 0;
    }
    while (patterns.size() < count) {
      patterns.add(pattern(patterns.size(), d));
    }
    if (attackers != count) {
      attackers = count;
      Arrays.fill(meanPattern, 0);
      patterns.subList(0, count).forEach(noise -> Vectors.axpy(1f / count, noise, meanPattern));
    }
  }

  private static float[] pattern(int rank, int d) {
    SplittableRandom random = new SplittableRandom(rank);
    float[] noise = new float[d];
    for (int c = 0; c < d; c++) {
      noise[c] = (float) ((2 * random.nextDouble() - 1) * NOISE_BOUND);
    }
    return noise;
  }

  /** Replaces all forged rows by rows around the first. */
  void separate(double separation, float[][] forged) {
    float[] centre = forged[0];
    double distance = Math.sqrt(Vectors.squaredDistance(centre, spread.mean()));
    double length = separation * Math.max(radius, distance);
    // Where the honest rows agree, no coordinate hides an offset better than another
    float even = radius > 0 ? 0 : (float) (length / Math.sqrt(centre.length));
    float perDeviation = radius > 0 ? (float) (length / radius) : 0;
    float[] deviation = spread.deviation();
    ColumnBlocks.forEach(
        centre.length,
        (from, to, block) -> {
          // The first row is the centre of the others, so it comes last
          for (int k = forged.length - 1; k >= 0; k--) {
            float[] noise = patterns.get(k);
            float[] row = forged[k];
            for (int c = from; c < to; c++) {
              row[c] =
                  centre[c] + (even + perDeviation * deviation[c]) * (noise[c] - meanPattern[c]);
            }
          }
        });
  }
}
