package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AverageTest extends AggregatorContract implements WeightedContract {
  AverageTest() {
    super("average", "n >= 1", cohort -> new Average(cohort, Weights.equal()), 0x84c35d6f);
  }

  @Override
  public Aggregator build(Cohort cohort, Weights weights) {
    return new Average(cohort, weights);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return Rows.mean(rows);
  }

  @Override
  protected boolean toleratesNonFinite() {
    return false;
  }

  @Override
  protected boolean isRobust() {
    return false;
  }

  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Test
  void isTheMeanOfEveryCoordinate() {
    float[] out =
        aggregate(new Cohort(3, 0), new float[] {1, -2}, new float[] {2, 0}, new float[] {6, 5});
    assertArrayEquals(new float[] {3, 1}, out);
  }

  @Test
  void passesNonFiniteValuesOnWhereTheyAre() {
    float[] out = aggregate(new Cohort(2, 1), new float[] {1, Float.NaN}, new float[] {3, 4});
    assertEquals(2, out[0]);
    assertTrue(Float.isNaN(out[1]));
  }

  @Test
  void doesNotOverflowOnFiniteValues() {
    float[] max = {Float.MAX_VALUE};
    assertArrayEquals(max, aggregate(new Cohort(3, 0), max, max, max));
  }

  @Test
  void countsEveryRowAsItsWeightSays() {
    float[] out = new float[1];
    new Average(new Cohort(3, 0), Weights.of(2, 5, 1))
        .aggregate(Proposals.of(new float[] {8}, new float[] {0}, new float[] {-24}), out);
    assertArrayEquals(new float[] {-1}, out);
  }

  @Test
  void withWeightsDoesNotOverflowOnFiniteValuesAndPassesOthersOn() {
    float[] max = {Float.MAX_VALUE, 1};
    float[] other = {Float.MAX_VALUE, Float.NaN};
    float[] out = new float[2];
    new Average(new Cohort(3, 0), Weights.of(1L << 52, 3, 1))
        .aggregate(Proposals.of(max, max, other), out);
    assertArrayEquals(new float[] {Float.MAX_VALUE, Float.NaN}, out);
  }
}
