package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.BitSet;

/**
 * Coordinate-wise mean and standard deviation of the honest rows as vectors, each rounded to float
 * once, for attacks that use them several times at one step. See {@link HonestMoments}. The vectors
 * are reused from step to step; one thread at a time.
 */
final class HonestSpread {
  private float[] mean = {};
  private float[] deviation = {};

  /** Takes μ and σ as they are given. */
  static HonestSpread of(float[] mean, float[] deviation) {
    HonestSpread spread = new HonestSpread();
    spread.mean = mean;
    spread.deviation = deviation;
    return spread;
  }

  /** Reads the honest rows for their mean alone. */
  void computeMean(Proposals honest) {
    mean = Vectors.sized(mean, honest.dimension());
    HonestMoments.combine(honest, 1, 0, new float[][] {mean});
  }

  /** Reads the honest rows. */
  void compute(Proposals honest) {
    ColumnBlocks.forEach(honest.dimension(), computing(honest));
  }

  /** The same as work on a block of columns. The vectors exist at once, and the work fills them. */
  ColumnBlocks.Body computing(Proposals honest) {
    if (deviation.length != honest.dimension() || mean.length != honest.dimension()) {
      mean = new float[honest.dimension()];
      deviation = new float[mean.length];
    }
    return HonestMoments.writing(honest, mean, deviation);
  }

  /** How many times ‖μ‖ the spread ‖σ‖ is; 1 where that is not a number above 0. */
  double relative() {
    double[] squared = RowNorms.squared(mean, deviation);
    double times = Math.sqrt(squared[1] / squared[0]);
    return times > 0 && times < Double.POSITIVE_INFINITY ? times : 1;
  }

  /** μ; not to be written to. */
  float[] mean() {
    return mean;
  }

  /** σ; not to be written to. */
  float[] deviation() {
    return deviation;
  }

  /** row ← ofMean·μ + ofDeviation·σ, in double; without σ where its factor is 0. */
  void combine(double ofMean, double ofDeviation, float[] row) {
    HonestMoments.combine(ofMean, mean, ofDeviation, deviation, row);
  }

  /** Makes every forged row the first. */
  static void copyFirst(float[][] forged) {
    for (int row = 1; row < forged.length; row++) {
      System.arraycopy(forged[0], 0, forged[row], 0, forged[0].length);
    }
  }

  /** Each row ← μ + t·direction, in double; the direction may be one of them. */
  void move(double t, float[] direction, float[]... rows) {
    HonestMoments.combine(1, mean, t, direction, rows);
  }

  /** Lowers σ to a limit at these coordinates. */
  void limitDeviation(BitSet coordinates, float limit) {
    coordinates.stream().forEach(c -> deviation[c] = Math.min(deviation[c], limit));
  }
}
