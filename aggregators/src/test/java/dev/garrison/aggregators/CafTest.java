package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class CafTest extends AggregatorContract {
  CafTest() {
    super("caf", "n >= 2f + 1", cohort -> new Caf(cohort), 0xbed7c936);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    int n = rows.length;
    double[] c = new double[n];
    Arrays.fill(c, 1);
    double[] best = Rows.mean(rows);
    double least = Double.POSITIVE_INFINITY;
    for (double total = n; total > n - 2 * f; total = Arrays.stream(c).sum()) {
      double sum = total;
      double[] weights = Arrays.stream(c).map(x -> x / sum).toArray();
      double[] mean = EigenOracle.weightedMean(rows, weights);
      double[][] gram = EigenOracle.weightedGram(rows, weights);
      double value = EigenOracle.topValue(gram);
      if (value < least) {
        least = value;
        best = mean;
      }
      double[] top = EigenOracle.top(gram);
      double[] direction = new double[mean.length];
      for (int i = 0; i < n; i++) {
        for (int k = 0; k < mean.length; k++) {
          direction[k] += Math.sqrt(weights[i]) * top[i] * (rows[i][k] - mean[k]);
        }
      }
      double[] tau = new double[n];
      for (int i = 0; i < n; i++) {
        double projection = 0;
        for (int k = 0; k < mean.length; k++) {
          projection += (rows[i][k] - mean[k]) * direction[k];
        }
        tau[i] = c[i] > 0 ? projection * projection : 0;
      }
      double greatest = Arrays.stream(tau).max().orElseThrow();
      if (greatest == 0) {
        break;
      }
      for (int i = 0; i < n; i++) {
        c[i] *= 1 - tau[i] / greatest;
      }
    }
    return best;
  }

  /** Sums over the rows run in their order. */
  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Override
  protected double tolerance(int n) {
    // Distances are good to 1e-7, an eigenvector to that over the gap to the next eigenvalue, which
    // for random rows is a few thousandths of the greatest at the worst
    return super.tolerance(n) + 5e-5;
  }

  @Test
  void leavesOutTheRowThatStandsOut() {
    Proposals proposals =
        Proposals.of(
            new float[] {0, 1}, new float[] {0, -1}, new float[] {0, 0}, new float[] {100, 0});
    float[] out = new float[2];
    new Caf(new Cohort(4, 1)).aggregate(proposals, out);
    // About (25, 0) projections on (1, 0) are −25, −25, −25, 75: c becomes 8/9, 8/9, 8/9, 0. Their
    // mean's variance is 2/3 along (0, 1); c then becomes 0, 0, 8/9, 0, and that is below n − 2f
    assertArrayEquals(new float[] {0, 0}, out, 1e-6f);
  }

  @Test
  void filtersRowsOnALine() {
    // μ = 3, τ = 9, 4, 1, 36: c = 3/4, 8/9, 35/36, 0, sum 47/18 > 2, λ = 12.5, less from now on
    float[][] rows = {{0}, {1}, {2}, {9}};
    // μ' = (8/9 + 35/18) / (47/18) = 51/47; then c of row 0 is 0 and the sum is below 2
    assertEquals(51 / 47f, aggregate(new Cohort(4, 1), rows)[0], 1e-6f);
  }

  @Test
  void withoutByzantineRowsIsTheMean() {
    float[][] rows = {{0}, {1}, {2}, {9}};
    assertArrayEquals(new float[] {3}, aggregate(new Cohort(4, 0), rows));
  }

  @Test
  void sparesHonestRowsWhenOneIsFarOff() {
    float[][] rows = Rows.random(92, 7, 40);
    Arrays.fill(rows[6], 1e6f);
    double[] mean = Rows.mean(Rows.wide(Arrays.copyOf(rows, 6)));
    float[] out = aggregate(new Cohort(7, 1), rows);
    assertClose(oracle(Rows.wide(rows), 1), out, 1e-4, "seed 92");
    // Honest rows are weighed down a little at most
    assertEquals(0, Math.sqrt(Rows.squaredDistance(mean, Rows.wide(new float[][] {out})[0])), 3);
  }

  @Test
  void rowsSoFarOffThatDistancesOverflowAreLeftOut() {
    float max = Float.MAX_VALUE;
    float[][] rows = {{max, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {0, 0.5f}, {-max, max}};
    float[] out = aggregate(new Cohort(7, 2), rows);
    for (float x : out) {
      assertEquals(0, x, 1);
    }
  }
}
