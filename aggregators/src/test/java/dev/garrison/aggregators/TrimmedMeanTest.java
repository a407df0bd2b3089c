package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class TrimmedMeanTest extends CoordinateWiseContract implements WeightedCoordinates {
  TrimmedMeanTest() {
    super(
        "trimmed-mean",
        cohort -> new TrimmedMean(cohort, Weights.equal(), OptionalDouble.empty()),
        0x19c0f64d);
  }

  @Override
  public Aggregator build(Cohort cohort, Weights weights) {
    return new TrimmedMean(cohort, weights, OptionalDouble.empty());
  }

  @Override
  double value(double[] sorted, int f) {
    return Arrays.stream(sorted, f, sorted.length - f).average().orElseThrow();
  }

  @Test
  void dropsTheLeastAndTheGreatest() {
    assertArrayEquals(new float[] {3}, column(1, 100, 2, 4, -50, 3));
    assertArrayEquals(new float[] {3}, column(2, 100, 2, 4, -50, 3));
  }

  @Test
  void aValueThatIsNotFiniteSpendsOneOfTheTrimmed() {
    // f = 1 is spent on the NaN: nothing else is dropped
    assertArrayEquals(new float[] {4}, column(1, 1, Float.NaN, 2, 9));
    // One of f = 2 is left
    assertArrayEquals(new float[] {2.5f}, column(2, 1, Float.POSITIVE_INFINITY, 2, 9, 3));
  }

  @Test
  void withWeightsCutsTheWeightOfTheHeaviestOffEitherEnd() {
    // 0 0 1 1 1 2 2 2 2 10 without four at either end
    assertArrayEquals(new float[] {1.5f}, column(new long[] {2, 3, 4, 1}, 0, 1, 2, 10));
  }

  @Test
  void withWeightsAValueThatIsNotFiniteSpendsOneOfTheTrimmed() {
    // The one of f = 1 is spent: 0 0 1 1 1 10
    assertArrayEquals(new float[] {13 / 6f}, column(new long[] {2, 3, 4, 1}, 0, 1, Float.NaN, 10));
  }

  @Test
  void aShareOfTheRowsThatCameTakesThePlaceOfF() {
    float[][] rows = {{0}, {1}, {2}, {6}, {91}};
    assertArrayEquals(new float[] {20}, Rules.of("trimmed-mean,share:0.19", 5, 1).aggregate(rows));
    assertArrayEquals(new float[] {3}, Rules.of("trimmed-mean,share:0.2", 5, 0).aggregate(rows));
    assertArrayEquals(new float[] {2}, Rules.of("trimmed-mean,share:0.49", 5, 1).aggregate(rows));
    assertArrayEquals(new float[] {3}, Rules.of("trimmed-mean,share:0.2", 10, 2).aggregate(rows));
    assertThrows(UserException.class, () -> Rules.of("trimmed-mean,share:0.5", 5, 1));
  }

  @Test
  void aShareAlsoHoldsBehindMixingAndWithWeights() {
    float[][] rows = Rows.random(1, 7, 50);
    assertArrayEquals(
        Rules.of("nnm median", 7, 1).aggregate(rows),
        Rules.of("nnm trimmed-mean,share:0.45", 7, 1).aggregate(rows));
    long[] weights = {2, 3, 3, 2, 2, 3, 2};
    assertArrayEquals(
        Rules.of("trimmed-mean", RuleContext.of(7, 2).withWeights(weights)).aggregate(rows),
        Rules.of("trimmed-mean,share:0.3", RuleContext.of(7, 0).withWeights(weights))
            .aggregate(rows));
  }
}
