package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClippingTest extends PreAggregatorContract {
  private final Clipping clipping = new Clipping(5);

  ClippingTest() {
    super(cohort -> new Clipping(5), 0x562d6e1c);
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    return Arrays.stream(rows)
        .map(row -> {
          double factor = Math.min(1, 5 / norm(row));
          return Arrays.stream(row).map(x -> x * factor).toArray();
        })
        .toArray(double[][]::new);
  }

  @Override
  protected double tolerance(int n) {
    // A norm is summed in float by segment, 64 additions at most, and its root taken
    return 3 * 64 * AggregatorContract.ROUNDING;
  }

  private static double norm(float[] row) {
    return Math.sqrt(
        Rows.squaredDistance(Rows.wide(new float[][] {row})[0], new double[row.length]));
  }

  @Test
  void scalesLongRowsDownToTheThreshold() {
    float[] row = {6, 8, 0};
    Proposals clipped = clipping.apply(new Proposals(7, new int[] {4}, new float[][] {row}));
    assertArrayEquals(new float[] {3, 4, 0}, clipped.row(0));
    assertArrayEquals(new float[] {6, 8, 0}, row);
    assertEquals(4, clipped.worker(0));
    assertEquals(7, clipped.step());
  }

  @Test
  void passesShortRowsOnThemselves() {
    float[] at = {3, 4};
    float[] below = {0, -1};
    Proposals proposals = Proposals.of(at, below, new float[] {30, 40});
    Proposals clipped = clipping.apply(proposals);
    assertSame(at, clipped.row(0));
    assertSame(below, clipped.row(1));
    assertNotSame(proposals.row(2), clipped.row(2));
    assertSame(proposals.row(2), Proposals.of(proposals.row(2)).row(0));
  }

  @Test
  void clipsRowsWhoseNormOverflowsAFloat() {
    for (float value : new float[] {1e20f, Float.MAX_VALUE}) {
      float[] row = Rows.filled(9000, value);
      row[5] = -value;
      float[] clipped = clipping.apply(Proposals.of(row)).row(0);
      // Every coordinate is rounded, and the factor was
      assertEquals(5, norm(clipped), 5 * 0x1p-22);
      assertEquals(-clipped[0], clipped[5]);
    }
  }

  @Test
  void dropsRowsThatAreNotFinite() {
    for (float bad : new float[] {Float.NaN, Float.POSITIVE_INFINITY}) {
      float[] row = {50, bad};
      Proposals left = clipping.apply(Proposals.of(row, new float[] {6, 8}));
      assertArrayEquals(new float[][] {{3, 4}}, left.rows());
      assertEquals(1, left.worker(0));
      assertThrows(NotEnoughProposalsException.class, () -> clipping.apply(Proposals.of(row)));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clipping average",
        "arc average",
        "clipping average-nan",
        "clipping winsorize average",
        "clipping nnm average",
        "clipping trimmed-mean",
        "arc caf"
      })
  void aChainOfTheLeastSizeOutlastsARowThatIsNotFinite(String chain) {
    float[][] rows = {{1, 0}, {Float.NaN, 1e9f}, {1, 0}};
    assertArrayEquals(new float[] {1, 0}, Rules.of(chain, 3, 1).aggregate(rows));
  }

  @Test
  void isRandomlyRightAndReusesItsRows() {
    for (int n = 1; n < 6; n++) {
      float[][] rows = Rows.random(n, n, 5000);
      float[][] before = Rows.copy(rows);
      Proposals clipped = clipping.apply(Proposals.of(rows));
      for (int i = 0; i < n; i++) {
        double factor = 5 / norm(rows[i]);
        for (int c = 0; c < 5000; c++) {
          // The norm is summed in float by segment: 64 additions at most
          assertEquals(rows[i][c] * factor, clipped.row(i)[c], 1e-5 * factor, "seed " + n);
        }
      }
      assertArrayEquals(before, rows);
    }
  }

  @Test
  void refusesAThresholdOfZero() {
    Exception e = assertThrows(IllegalArgumentException.class, () -> new Clipping(0));
    assertEquals("clipping: needs threshold > 0, got 0.0", e.getMessage());
  }
}
