package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

class AverageNanTest extends AggregatorContract {
  private static final float NAN = Float.NaN;

  AverageNanTest() {
    super("average-nan", "n >= 1", AverageNan::new, 0xeaa03894);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return Rows.mean(rows);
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
  void averagesWhatIsFiniteAndGivesZeroWhereNothingIs() {
    float[] out =
        aggregate(
            new Cohort(3, 1),
            new float[] {1, NAN, NAN, Float.MAX_VALUE},
            new float[] {NAN, 5, Float.POSITIVE_INFINITY, Float.MAX_VALUE},
            new float[] {2, 7, Float.NEGATIVE_INFINITY, NAN});
    assertArrayEquals(new float[] {1.5f, 6, 0, Float.MAX_VALUE}, out);
  }

  @Test
  void isZeroIfNoRowHasAFiniteValue() {
    float[] nan = Rows.filled(5000, NAN);
    assertArrayEquals(new float[5000], aggregate(new Cohort(2, 1), nan, nan.clone()));
  }

  @Test
  void aLostRowLeavesTheOthersMeanToTheBit() {
    float[][] rows = Rows.random(31, 6, 5000);
    float[] without = aggregate(new Cohort(5, 1), java.util.Arrays.copyOf(rows, 5));
    rows[5] = Rows.filled(5000, NAN);
    rows[5][4999] = 1;
    float[] with = aggregate(new Cohort(6, 1), rows);
    with[4999] = without[4999];
    assertArrayEquals(without, with, "seed 31");
  }
}
