package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.RowNorms;
import java.util.Arrays;

/**
 * Up to s of d columns, from which a distance over all columns is estimated. Columns with a large
 * honest mean μ or deviation σ are preferred, since an attack moves the result most there.
 *
 * <p>Formula: column c has the chance p_c = min(1, s/3·(μ_c²/‖μ‖² + σ_c²/‖σ‖² + 1/d)). It is drawn
 * if the running sum of the chances, from ½, reaches a whole number there. Its square then counts
 * 1/p_c times.
 *
 * <p>One call at a time; the same bits for every number of threads. Cost: O(d).
 *
 * <p>Sources: Madow 1949, On the Theory of Systematic Sampling, II; Horvitz, Thompson 1952, A
 * Generalization of Sampling Without Replacement From a Finite Universe.
 */
final class WeightedSample {
  private int[] columns = {};
  private double[] weights = {};
  private int count;
  private float[][] gathered = {};

  /** Draws up to {@code size} ≥ 1 columns. The draw means nothing if μ or σ is not finite. */
  void draw(HonestSpread spread, int size) {
    if (columns.length != size) {
      columns = new int[size];
      weights = new double[size];
    }
    float[] mean = spread.mean();
    float[] deviation = spread.deviation();
    double[] squared = RowNorms.squared(mean, deviation);
    double third = size / 3.0;
    double ofMean = squared[0] > 0 ? third / squared[0] : 0;
    double ofDeviation = squared[1] > 0 ? third / squared[1] : 0;
    double ofEach = third / mean.length;
    double sum = 0.5;
    count = 0;
    for (int c = 0; c < mean.length && count < size; c++) {
      double chance =
          ofMean * mean[c] * mean[c] + ofDeviation * deviation[c] * deviation[c] + ofEach;
      if (sum + chance >= 1) {
        chance = Math.min(1, chance);
        columns[count] = c;
        weights[count++] = 1 / chance;
        sum--;
      }
      sum += chance;
    }
  }

  /**
   * The drawn columns of the rows, and then zeros up to {@code length}. Valid until the next call.
   */
  float[][] gather(float[][] rows, int length) {
    if (gathered.length != rows.length || gathered[0].length != length) {
      gathered = new float[rows.length][length];
    }
    for (int i = 0; i < rows.length; i++) {
      for (int k = 0; k < count; k++) {
        gathered[i][k] = rows[i][columns[k]];
      }
      Arrays.fill(gathered[i], count, length, 0);
    }
    return gathered;
  }

  /** Estimates the squared distance of two whole rows from their gathered columns. */
  double squaredDistance(float[] a, float[] b) {
    double sum = 0;
    for (int k = 0; k < count; k++) {
      double off = (double) a[k] - b[k];
      sum += weights[k] * off * off;
    }
    return sum;
  }
}
