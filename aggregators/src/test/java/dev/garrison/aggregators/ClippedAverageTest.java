package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ClippedAverageTest extends AggregatorContract implements WeightedContract {
  ClippedAverageTest() {
    super(
        "clipped-average",
        "n >= 2f + 1",
        cohort -> new ClippedAverage(cohort, Weights.equal(), OptionalDouble.empty()),
        0xdfec3909);
  }

  @Override
  public Aggregator build(Cohort cohort, Weights weights) {
    return new ClippedAverage(cohort, weights, OptionalDouble.empty());
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[] norms =
        Arrays.stream(rows)
            .mapToDouble(row -> Math.sqrt(Rows.squaredDistance(row, new double[row.length])))
            .toArray();
    double longest = Arrays.stream(norms).sorted().toArray()[(norms.length - 1) / 2];
    double[][] clipped = new double[rows.length][];
    for (int i = 0; i < rows.length; i++) {
      double factor = norms[i] <= longest ? 1 : longest / norms[i];
      clipped[i] = Arrays.stream(rows[i]).map(x -> x * factor).toArray();
    }
    return Rows.mean(clipped);
  }

  /** Sums over the rows run in their order. */
  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  /** Norms do not move with the rows. */
  @Override
  protected boolean movesWithRows() {
    return false;
  }

  @Override
  protected double tolerance(int n) {
    // A norm is summed in float by segment, 64 additions at most, and its root taken
    return super.tolerance(n) + 3 * 64 * ROUNDING;
  }

  private static float[] clipped(OptionalDouble threshold, float[]... rows) {
    float[] out = new float[rows[0].length];
    new ClippedAverage(new Cohort(3, 0), Weights.of(2, 5, 1), threshold)
        .aggregate(Proposals.of(rows), out);
    return out;
  }

  @Test
  void clipsToTheWeightedLowerMedianOfTheNorms() {
    // Norms 5, 1, 10 of weights 2, 5, 1: 1. Then 2 (0.6, 0.8) + 5 (0, 1) + (0, −1), over 8
    float[] out =
        clipped(
            OptionalDouble.empty(), new float[] {3, 4}, new float[] {0, 1}, new float[] {0, -10});
    assertArrayEquals(new float[] {0.15f, 0.7f}, out, 1e-7f);
  }

  @Test
  void clipsToAThresholdIfOneIsGiven() {
    // 2 (3, 4) + 5 (0, 1) + (0, −5), over 8
    float[] out =
        clipped(OptionalDouble.of(5), new float[] {3, 4}, new float[] {0, 1}, new float[] {0, -10});
    assertArrayEquals(new float[] {0.75f, 1}, out, 1e-6f);
  }

  @Test
  void isZeroWhereMostRowsAre() {
    float[] out = clipped(OptionalDouble.empty(), new float[] {3}, new float[1], new float[] {-10});
    assertArrayEquals(new float[1], out);
  }

  @Test
  void refusesAThresholdOfZero() {
    Exception e =
        assertThrows(
            IllegalArgumentException.class,
            () -> new ClippedAverage(new Cohort(3, 1), Weights.equal(), OptionalDouble.of(0)));
    assertEquals("clipped-average: needs threshold > 0, got 0.0", e.getMessage());
  }
}
