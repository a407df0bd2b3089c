package dev.garrison.aggregators.kernels;

import java.util.Optional;

/**
 * Cuts groups of many rows into chunks: their members among rows 0 to 3, 4 to 7, and so on. A
 * group's sum is then the sum of its chunks' sums, which all groups share. That takes about a third
 * of the additions, and no row is ever subtracted (the "Four Russians" method).
 */
final class Chunks {
  static final int ROWS = 4;

  /** With fewer rows, too few groups share a chunk. */
  static final int MINIMUM_ROWS = 64;

  private Chunks() {}

  /**
   * For each group and chunk, its members as bits. Empty if the rows are too few, or a group has
   * another order.
   *
   * @param order all rows; one array may come several times
   */
  static Optional<int[][]> of(float[][] order, float[][][] groups) {
    if (order.length < MINIMUM_ROWS) {
      return Optional.empty();
    }
    int[][] members = new int[groups.length][ColumnBlocks.count(order.length, ROWS)];
    for (int g = 0; g < groups.length; g++) {
      int found = 0;
      for (int i = 0; i < order.length && found < groups[g].length; i++) {
        if (order[i] == groups[g][found]) {
          members[g][i / ROWS] |= 1 << (i % ROWS);
          found++;
        }
      }
      if (found < groups[g].length) {
        return Optional.empty();
      }
    }
    return Optional.of(members);
  }
}
