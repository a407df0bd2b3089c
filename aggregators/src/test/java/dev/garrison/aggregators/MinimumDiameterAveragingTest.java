package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.algorithms.DiameterOracle;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class MinimumDiameterAveragingTest extends AggregatorContract {
  MinimumDiameterAveragingTest() {
    super("minimum-diameter-averaging", "n >= 2f + 1", MinimumDiameterAveraging::new, 0x17b35c5d);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[][] distances = new double[rows.length][rows.length];
    for (int i = 0; i < rows.length; i++) {
      for (int j = 0; j < rows.length; j++) {
        distances[i][j] = Rows.squaredDistance(rows[i], rows[j]);
      }
    }
    int[] best = DiameterOracle.choose(distances, rows.length - f);
    return Rows.mean(Arrays.stream(best).mapToObj(i -> rows[i]).toArray(double[][]::new));
  }

  /** Sets share their two farthest rows, and then the order decides. */
  @Override
  protected boolean isSymmetric() {
    return false;
  }

  @Test
  void averagesTheClosestRows() {
    Proposals proposals =
        Proposals.of(
            new float[] {0}, new float[] {10}, new float[] {4}, new float[] {7}, new float[] {30});
    float[] out = new float[1];
    new MinimumDiameterAveraging(new Cohort(5, 2)).aggregate(proposals, out);
    // 4, 7, 10 span 6; 0, 4, 7 span 7
    assertArrayEquals(new float[] {7}, out);
    assertArrayEquals(new int[] {0, 4}, proposals.excludedWorkers());
  }

  @Test
  void ofEquallyCloseRowsTakesTheFirstWorkers() {
    Cohort cohort = new Cohort(5, 2);
    // Three sets of three span 2; workers 0, 1 and 4 come first
    float[][] falling = {{4}, {3}, {0}, {1}, {2}};
    assertArrayEquals(new float[] {3}, aggregate(cohort, falling));
    float[][] rising = {{0}, {1}, {4}, {3}, {2}};
    assertArrayEquals(new float[] {1}, aggregate(cohort, rising));
  }

  @Test
  void rowsTooFarApartForAFloatAreInfinitelyFar() {
    float max = Float.MAX_VALUE;
    float[] out =
        aggregate(
            new Cohort(5, 2),
            new float[] {max},
            new float[] {1},
            new float[] {2},
            new float[] {-max},
            new float[] {6});
    assertArrayEquals(new float[] {3}, out);
  }
}
