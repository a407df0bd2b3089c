package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cases by hand have six decimals. */
class RfaTest extends AggregatorContract implements WeightedContract {
  RfaTest() {
    super("rfa", "n >= 2f + 1", cohort -> rule(cohort, Weights.equal()), 0x95e98492);
  }

  private static Aggregator rule(Cohort cohort, Weights weights) {
    return new Rfa(cohort, weights, Rfa.Start.ZERO, 3, 0.1);
  }

  @Override
  public Aggregator build(Cohort cohort, Weights weights) {
    return rule(cohort, weights);
  }

  @Override
  protected boolean isEquivariant() {
    return false;
  }

  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Override
  protected double tolerance(int n) {
    // An iteration more or less, where the objective falls by just its 1e-6
    return 1e-4;
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    int n = rows.length;
    double[] z = new double[rows[0].length];
    double before = Double.MAX_VALUE;
    for (int k = 0; k < 3; k++) {
      double[] pulls = new double[n];
      double sum = 0;
      for (int i = 0; i < n; i++) {
        double distance = Math.sqrt(Rows.squaredDistance(rows[i], z));
        pulls[i] = 1 / Math.max(0.1, distance);
        sum += distance;
      }
      if (before - sum < 1e-6 * sum) {
        break;
      }
      before = sum;
      z = Rows.weighted(rows, pulls);
    }
    return z;
  }

  @ParameterizedTest
  @CsvSource({"1, .331833, .320290", "2, .152002, .155460", "3, .072085, .073091"})
  void walksFromTheWeightedMean(int iterations, float x, float y) {
    assertArrayEquals(
        new float[] {x, y},
        new Rfa(new Cohort(3, 0), Weights.of(3, 1, 1), Rfa.Start.MEAN, iterations, 1e-6)
            .aggregate(Rows.parse("0 0; 4 0; 0 3")),
        1e-6f);
  }

  @Test
  void aFarRowCarriesTheMeanAwayButNotTheMedoid() {
    float[][] rows = Rows.parse("1e38; 1; 2; 3");
    assertTrue(Rules.of("rfa,start:mean", 4, 1).aggregate(rows)[0] > 1e36);
    assertEquals(2, Rules.of("rfa", 4, 1).aggregate(rows)[0], 1);
  }

  @Test
  void getsAwayFromTheMedoid() {
    assertArrayEquals(
        new float[] {1, 1},
        Rules.of("rfa", 4, 1).aggregate(Rows.parse("0 0; 2 0; 2 2; 0 2")),
        0.1f);
  }
}
