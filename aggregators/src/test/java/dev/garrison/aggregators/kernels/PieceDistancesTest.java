package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

class PieceDistancesTest {
  /** The pieces are the columns 4 and 0, 1 and 3, and 2 alone. */
  @Test
  void addsUpTheDistanceInEachPiece() {
    float most = Float.MAX_VALUE;
    float[][] rows = {{4, 6, -1, 13, 5}, {1, 1, 1, 1, 1}, {1, 1, -most, 1, 1}};
    assertArrayEquals(
        new double[] {5 + 13 + 2, 0, most},
        new PieceDistances().sums(rows, rows[1], new int[] {4, 0, 1, 3, 2}, 2));
  }
}
