package dev.garrison.aggregators.kernels;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Means of many groups of the same rows, with the bits of {@link RowMeans}. A tile holds a few
 * columns of all rows side by side, and a sum stays in registers. Any thread.
 */
public final class MixingTiles {
  /** Maximum number of columns at a time. */
  static final int PART = 512;

  /** Copying a row into a tile pays if that many groups use it. */
  private static final int USES = 4;

  private final ConcurrentLinkedQueue<float[][]> idle = new ConcurrentLinkedQueue<>();

  /**
   * Writes the mean of each group to its row of {@code out}, in parallel over blocks of columns.
   */
  public void means(float[][][] groups, float[][] out) {
    Mixing mixing = new Mixing(groups);
    ColumnBlocks.forEach(
        out[0].length,
        (from, to, block) -> {
          for (int start = from; start < to; start += PART) {
            mixing.means(start, Math.min(PART, to - start), out, start);
          }
        });
  }

  /** The means of one step's groups. */
  final class Mixing {
    private final float[][][] groups;
    private final float[][] rows;
    private final Optional<SumPlan> plan;

    Mixing(float[][][] groups) {
      this.groups = groups;
      IdentityHashMap<float[], Integer> numbers = new IdentityHashMap<>();
      int[][] members = new int[groups.length][];
      long terms = 0;
      for (int g = 0; g < groups.length; g++) {
        members[g] =
            Arrays.stream(groups[g])
                .mapToInt(row -> numbers.computeIfAbsent(row, first -> numbers.size()))
                .toArray();
        terms += members[g].length;
      }
      this.rows = new float[numbers.size()][];
      numbers.forEach((row, i) -> rows[i] = row);
      this.plan =
          terms / USES >= rows.length && rows[0].length >= PART
              ? Optional.of(new SumPlan(members, rows.length))
              : Optional.empty();
    }

    /** Mixes at most {@link #PART} columns, in the calling thread. */
    void means(int from, int length, float[][] out, int at) {
      // The JIT makes vectors of plain loops with equal offsets, which beat scalar tiles
      boolean plain = at == from && Vectors.kernels() instanceof ScalarKernels;
      boolean tiled = plan.isPresent() && length == PART && !plain;
      if (tiled) {
        inTiles(plan.get(), from, out, at);
      }
      for (int g = 0; g < groups.length; g++) {
        if (!tiled || !Vectors.allFinite(out[g], at, at + length)) {
          RowMeans.mean(groups[g], from, length, out[g], at);
        }
      }
    }

    private void inTiles(SumPlan sums, int from, float[][] out, int at) {
      TileKernels kernels = Vectors.kernels().tiles();
      int columns = kernels.columns();
      float[][] taken = idle.poll();
      float[][] tiles =
          taken != null && taken[0].length >= sums.size()
              ? taken
              : new float[PART / columns][sums.size()];
      for (int i = 0; i < rows.length; i++) {
        for (int t = 0; t < tiles.length; t++) {
          System.arraycopy(rows[i], from + t * columns, tiles[t], i * columns, columns);
        }
      }
      for (float[] tile : tiles) {
        sums.run(tile);
      }
      for (int g = 0; g < groups.length; g++) {
        for (int t = 0; t < tiles.length; t++) {
          kernels.divide(tiles[t], sums.result(g), groups[g].length, out[g], at + t * columns);
        }
      }
      idle.offer(tiles);
    }
  }
}
