package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArcTest extends PreAggregatorContract {
  ArcTest() {
    super(Arc::new, 0x2d5265dd);
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    double[] norms = Arrays.stream(rows).mapToDouble(PreAggregatorContract::norm).toArray();
    double[] sorted = norms.clone();
    Arrays.sort(sorted);
    int n = rows.length;
    double threshold = sorted[n - 1 - (int) Math.floor(2.0 * f * (n - f) / n)];
    double[][] clipped = new double[n][];
    for (int i = 0; i < n; i++) {
      double factor = Math.min(1, threshold / norms[i]);
      clipped[i] = Arrays.stream(rows[i]).map(x -> factor * x).toArray();
    }
    return clipped;
  }

  @Override
  protected double tolerance(int n) {
    // A norm is summed in float by segment, 64 additions at most, and its root taken
    return 3 * 64 * AggregatorContract.ROUNDING;
  }

  @ParameterizedTest
  @CsvSource({"10, 0, 0", "10, 1, 1", "10, 2, 3", "10, 4, 4", "11, 3, 4", "3, 1, 1", "1, 0, 0"})
  void clipsSoManyRows(int n, int f, int k) {
    assertEquals(k, Arc.clipped(n, f));
  }

  @Test
  void scalesTheLongestRowsDownToTheNextNorm() {
    // n = 4, f = 1: k = 1
    float[] norm2 = {0, 2};
    float[] norm5 = {3, 4};
    Proposals out =
        new Arc(new Cohort(4, 1))
            .apply(Proposals.of(new float[] {60, -80}, norm2, norm5, new float[] {1, 0}));
    assertArrayEquals(new float[] {3, -4}, out.row(0));
    assertSame(norm2, out.row(1));
    assertSame(norm5, out.row(2));
  }

  @Test
  void withNoneDeclaredPassesEverythingOn() {
    Proposals proposals = Proposals.of(new float[] {60, -80}, new float[] {1, 0});
    assertSame(proposals, new Arc(new Cohort(2, 0)).apply(proposals));
  }

  @Test
  void aRowThatIsNotFiniteSpendsOneOfTheF() {
    float[] infinite = {Float.POSITIVE_INFINITY, 0};
    float[] longest = {30, 40};
    Proposals out =
        new Arc(new Cohort(4, 1))
            .apply(Proposals.of(infinite, longest, new float[] {1, 0}, new float[] {0, 1}));
    assertEquals(3, out.count());
    assertSame(longest, out.row(0));
  }

  @Test
  void scalesToZeroWhereTheOthersAreZero() {
    Proposals out =
        new Arc(new Cohort(3, 1))
            .apply(Proposals.of(new float[2], new float[] {Float.MAX_VALUE, 1}, new float[2]));
    assertArrayEquals(new float[2], out.row(1));
  }

  @Test
  void refusesACohortWithoutAnHonestWorker() {
    Cohort cohort = new Cohort(2, 2);
    Exception e = assertThrows(IllegalArgumentException.class, () -> new Arc(cohort));
    assertEquals("arc: needs n >= f + 1, got n=2, f=2", e.getMessage());
  }
}
