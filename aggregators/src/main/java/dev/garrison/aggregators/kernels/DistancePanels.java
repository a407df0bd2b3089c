package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.PanelKernels.ROWS;

/**
 * One segment of all rows, copied into panels so that their distances wait for no memory. Takes 8
 * KB per row. One thread at a time.
 */
final class DistancePanels {
  /** Panels that stay in the second-level cache while all others pass by. */
  private static final int TILE = 12;

  private final PanelKernels kernels;
  private final float[][] panels;
  private final float[] scratch = new float[PanelKernels.SCRATCH];

  /** Receives the squared distances of a segment. */
  @FunctionalInterface
  interface Pairs {
    /** Called once for each pair of rows i &lt; j. */
    void accept(int i, int j, float squared);
  }

  /** Creates panels for at most n rows. */
  DistancePanels(PanelKernels kernels, int n) {
    this.kernels = kernels;
    this.panels = new float[ColumnBlocks.count(n, ROWS)][PanelKernels.SIZE];
  }

  boolean fits(int n) {
    return n <= panels.length * ROWS;
  }

  /**
   * Measures all pairs over one segment.
   *
   * @param length a multiple of {@link Kernels#LANES}
   * @return whether all distances are finite
   */
  boolean measure(float[][] rows, int from, int length, Pairs pairs) {
    int count = ColumnBlocks.count(rows.length, ROWS);
    for (int i = 0; i < count * ROWS; i++) {
      // The last row fills its panel up
      kernels.pack(rows[Math.min(i, rows.length - 1)], from, length, panels[i / ROWS], i % ROWS);
    }
    boolean finite = true;
    for (int first = 0; first < count; first += TILE) {
      int end = Math.min(count, first + TILE);
      for (int a = 0; a < end; a++) {
        for (int b = Math.max(a, first); b < end; b++) {
          kernels.squaredDistances(panels[a], panels[b], length, scratch);
          finite &= report(a * ROWS, b * ROWS, rows.length, pairs);
        }
      }
    }
    return finite;
  }

  private boolean report(int firstI, int firstJ, int n, Pairs pairs) {
    boolean finite = true;
    int end = Math.min(n, firstJ + ROWS);
    for (int i = firstI; i < firstI + ROWS; i++) {
      for (int j = Math.max(firstJ, i + 1); j < end; j++) {
        float squared = PanelKernels.distance(scratch, i - firstI, j - firstJ);
        finite &= squared < Float.POSITIVE_INFINITY;
        pairs.accept(i, j, squared);
      }
    }
    return finite;
  }
}
