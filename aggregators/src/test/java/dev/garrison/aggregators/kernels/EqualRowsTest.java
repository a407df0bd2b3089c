package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class EqualRowsTest {
  private static final int D = 2 * ColumnBlocks.COLUMNS + 5;

  private static float[] filled(float value) {
    float[] row = new float[D];
    Arrays.fill(row, value);
    return row;
  }

  @Test
  void copiesBecomeTheFirstOfTheirKind() {
    float[][] rows = {filled(1), filled(2), filled(1), filled(3), filled(2), filled(1)};
    int[] first = {0, 1, 0, 3, 1, 0};
    float[][] shared = EqualRows.share(rows);
    for (int i = 0; i < rows.length; i++) {
      assertSame(rows[first[i]], shared[i], "row " + i);
    }
  }

  @Test
  void aRowThatDiffersInAnyOneColumnStaysItself() {
    float[][] rows = {filled(0), filled(0), filled(0)};
    float[] others = {Float.MIN_VALUE, -0f, Float.NaN};
    for (int c = 0; c < D; c++) {
      rows[1][c] = others[c % others.length];
      float[][] shared = EqualRows.share(rows);
      assertSame(rows[1], shared[1], "column " + c);
      assertSame(rows[0], shared[2], "column " + c);
      rows[1][c] = 0;
    }
  }
}
