package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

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
}
