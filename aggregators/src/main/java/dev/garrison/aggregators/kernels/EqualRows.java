package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds rows with the same values, as most colluding attacks send them. Their work is then done
 * once.
 *
 * <p>A row is compared with at most one other: the first that agrees with it in a few columns. So
 * hostile rows cost one comparison each at most, and some equal rows may be missed. −0 differs from
 * 0. Rows are not modified. Any thread; parallel over blocks of columns.
 */
final class EqualRows {
  private static final int PROBES = 13;

  private EqualRows() {}

  /**
   * Replaces rows with an earlier array of the same values. Rows shorter than a block are not worth
   * it.
   *
   * @param rows at least one, of equal length
   */
  static float[][] share(float[][] rows) {
    if (rows[0].length < ColumnBlocks.COLUMNS) {
      return rows;
    }
    Map<Long, float[]> byProbe = new HashMap<>();
    float[][] shared = new float[rows.length][];
    Arrays.setAll(shared, i -> byProbe.computeIfAbsent(probe(rows[i]), first -> rows[i]));
    if (byProbe.size() < rows.length) {
      int[] alike = IntStream.range(0, rows.length).filter(i -> shared[i] != rows[i]).toArray();
      ColumnBlocks.forEach(
          rows[0].length,
          (from, to, block) -> {
            for (int i : alike) {
              // Threads may race here, but all write the same
              if (shared[i] != rows[i] && !Arrays.equals(shared[i], from, to, rows[i], from, to)) {
                shared[i] = rows[i];
              }
            }
          });
    }
    return shared;
  }

  private static long probe(float[] row) {
    long hash = 0;
    for (int k = 1; k <= PROBES; k++) {
      hash = 31 * hash + Float.floatToIntBits(row[(row.length - 1) / PROBES * k]);
    }
    return hash;
  }
}
