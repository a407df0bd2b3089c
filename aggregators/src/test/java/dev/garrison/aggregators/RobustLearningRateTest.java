package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.aggregators.RobustLearningRate.Base;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RobustLearningRateTest extends AggregatorContract implements WeightedContract {
  private static final float[][] ROWS = {{1, 2, 3, 3}, {2, 2, 0, 3}, {3, -1, -0f, 0}};

  RobustLearningRateTest() {
    super(
        "robust-learning-rate",
        "n >= 1",
        cohort -> new RobustLearningRate(cohort, Weights.equal(), 1, Base.MEAN),
        0x209ff1fc);
  }

  @Override
  public Aggregator build(Cohort cohort, Weights weights) {
    return new RobustLearningRate(cohort, weights, 1, Base.MEAN);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return voted(Rows.mean(rows), rows, 1);
  }

  private static double[] voted(double[] base, double[][] rows, int theta) {
    return IntStream.range(0, base.length)
        .mapToDouble(k ->
            Math.abs(Arrays.stream(rows).mapToDouble(row -> Math.signum(row[k])).sum()) >= theta
                ? base[k]
                : -base[k])
        .toArray();
  }

  @Override
  protected boolean isRobust() {
    return false;
  }

  @Override
  protected boolean movesWithRows() {
    return false;
  }

  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  /** Weights enter the mean; each worker keeps its one vote. */
  @Override
  public double[] weightedOracle(double[][] rows, long[] weights) {
    return voted(Rows.mean(WeightedContract.repeat(rows, weights)), rows, 1);
  }

  private static Aggregator rule(int n, int theta, Base base) {
    return new RobustLearningRate(new Cohort(n, 1), Weights.equal(), theta, base);
  }

  @Test
  void reversesCoordinatesWhoseMarginIsBelowTheta() {
    assertArrayEquals(new float[] {2, -1, -1, 2}, rule(3, 2, Base.MEAN).aggregate(ROWS));
    assertArrayEquals(new float[] {2, 1, 1, 2}, rule(3, 0, Base.MEAN).aggregate(ROWS));
    assertArrayEquals(new float[] {2, -2, 0, 3}, rule(3, 2, Base.MEDIAN).aggregate(ROWS), 0);
  }

  @Test
  void agreesWithItsOracleAtEveryTheta() {
    float[][] rows = Rows.random(5, 10, 5000);
    double[][] wide = Rows.wide(rows);
    for (int theta = 0; theta <= 10; theta++) {
      assertClose(
          voted(Rows.mean(wide), wide, theta),
          rule(10, theta, Base.MEAN).aggregate(rows),
          tolerance(10),
          "theta " + theta);
    }
  }

  @Test
  void neverReversesEveryCoordinateForLackOfVoters() {
    assertThrows(IllegalArgumentException.class, () -> rule(3, 4, Base.MEAN));
    assertThrows(
        NotEnoughProposalsException.class,
        () -> rule(3, 3, Base.MEAN).aggregate(ROWS[0], ROWS[1], Rows.filled(4, Float.NaN)));
  }
}
