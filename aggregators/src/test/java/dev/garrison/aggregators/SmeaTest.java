package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.algorithms.Subsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class SmeaTest extends AggregatorContract {
  SmeaTest() {
    super("smea", "n >= 2f + 1", Smea::new, 0xfb8084c3);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[] equal = new double[rows.length - f];
    Arrays.fill(equal, 1.0 / equal.length);
    double[][] best = null;
    double least = Double.POSITIVE_INFINITY;
    for (int[] numbers : Subsets.of(rows.length, equal.length)) {
      double[][] subset = Arrays.stream(numbers).mapToObj(i -> rows[i]).toArray(double[][]::new);
      double value = EigenOracle.topValue(EigenOracle.weightedGram(subset, equal));
      if (best == null || value < least) {
        best = subset;
        least = value;
      }
    }
    return Rows.mean(best);
  }

  /** The mean runs in the order of the workers. */
  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Test
  void averagesTheRowsThatVaryLeastAlongAnyDirection() {
    // Scatter of the last three: 2 along (1, 0), 2/3 along (0, 1); any set with (4, 0) has more
    float[][] rows = {{4, 0}, {0, 0}, {1, 1}, {-1, 1}};
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[2];
    new Smea(new Cohort(4, 1)).aggregate(proposals, out);
    assertArrayEquals(new float[] {0, 2 / 3f}, out);
    assertArrayEquals(new int[] {0}, proposals.excludedWorkers());
  }

  @Test
  void ofEquallyGoodSetsTakesTheFirst() {
    float[][] rows = {{0}, {1}, {2}, {3}, {4}};
    assertArrayEquals(new float[] {1}, aggregate(new Cohort(5, 2), rows));
    float[][] same = {{5}, {7}, {7}, {7}, {5}};
    assertArrayEquals(new float[] {7}, aggregate(new Cohort(5, 2), same));
  }

  @Test
  void findsFiveOfSixteenThatCollude() {
    float[][] rows = Rows.random(99, 16, 4096);
    for (int i = 3; i < 8; i++) {
      for (int c = 0; c < 4096; c++) {
        rows[i][c] += 0.2f;
      }
    }
    Proposals proposals = Proposals.of(rows);
    new Smea(new Cohort(16, 5)).aggregate(proposals, new float[4096]);
    assertArrayEquals(new int[] {3, 4, 5, 6, 7}, proposals.excludedWorkers(), "seed 99");
  }

  @Test
  void rowsSoFarOffThatDistancesOverflowAreLeftOut() {
    float max = Float.MAX_VALUE;
    float[][] rows = {{max}, {1}, {2}, {-max}, {6}};
    assertArrayEquals(new float[] {3}, aggregate(new Cohort(5, 2), rows));
  }
}
