package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.MixingTiles.PART;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowMixturesTest {
  private static final ColumnSorter.Combiner MEDIAN =
      new ColumnSorter.Combiner() {
        @Override
        public void combine(SortedColumns sorted, int f, float[] out, int at) {
          sorted.median(out, at);
        }

        @Override
        public int margin(int n, int f) {
          return (n - 1) / 2;
        }
      };

  @Test
  void meansThatTheSorterWouldCutOffAreNotComputed() {
    float[][] most = {{1, 2}, {3, 8}};
    // Reading this row would throw
    float[][] unread = {{}};
    float[] out = new float[2];
    new RowMixtures(new ColumnSorter(MEDIAN))
        .combineFinite(most, new float[][][] {most, unread, most, unread, most}, 2, out);
    assertArrayEquals(new float[] {2, 5}, out);
  }

  /** Every group lacks another row. */
  private static float[][][] allButOne(float[][] rows) {
    float[][][] groups = new float[rows.length][][];
    Arrays.setAll(
        groups, g -> Arrays.stream(rows).filter(row -> row != rows[g]).toArray(float[][]::new));
    return groups;
  }

  @Test
  void sumsAreSortedOnlyIfTheyHaveEquallyManyTermsAndDoNotOverflow() {
    float[][] rows = new float[7][PART];
    for (int i = 0; i < rows.length; i++) {
      Arrays.fill(rows[i], i * i);
    }
    float[][][] groups = allButOne(rows);
    float[] out = new float[PART];
    assertTrue(sortsSums(rows, groups, out));
    // The middle one lacks 9 of the 91
    assertEquals(82f / 6, out[PART - 1]);

    rows[0][PART - 1] = Float.MAX_VALUE;
    rows[1][PART - 1] = Float.MAX_VALUE;
    assertFalse(sortsSums(rows, groups, out));

    rows[0][PART - 1] = 0;
    groups[3] = rows;
    assertFalse(sortsSums(rows, groups, out));
  }

  private static boolean sortsSums(float[][] rows, float[][][] groups, float[] out) {
    ColumnSorter sorter = new ColumnSorter(MEDIAN);
    return new MixingTiles().new Mixing(rows, groups)
        .sort(
            0,
            IntStream.range(0, groups.length).toArray(),
            sums -> sorter.combineMeans(sums, 1, PART, out, 0));
  }
}
