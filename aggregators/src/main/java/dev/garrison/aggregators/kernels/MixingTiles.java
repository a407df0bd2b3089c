package dev.garrison.aggregators.kernels;

import com.google.common.base.Suppliers;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Means of many groups of the same rows, by a {@link SumPlan}. A tile holds a few columns of all
 * rows side by side, and a sum stays in registers. The bits are those of {@link RowMeans}, except
 * that many rows are summed in {@link Chunks}, in each whole part of the columns where the mean is
 * finite. Any thread.
 */
public final class MixingTiles {
  /** Maximum number of columns at a time. */
  static final int PART = 512;

  /** Tiles of many rows are large, and only a few fit into the second-level cache. */
  private static final int CHUNKED_TILES = 2;

  private final ConcurrentLinkedQueue<float[][]> idle = new ConcurrentLinkedQueue<>();

  /**
   * Writes the mean of each group to its row of {@code out}, in parallel over blocks of columns.
   *
   * @param order all rows; it is faster if each group has its own in this order
   */
  public void means(float[][] order, float[][][] groups, float[][] out) {
    Mixing mixing = new Mixing(order, groups);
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
    private final boolean equallyLarge;
    private final boolean chunked;
    private final Supplier<Optional<SumPlan>> plan;

    /**
     * @param order as for {@link MixingTiles#means}; empty if it is not known
     */
    Mixing(float[][] order, float[][][] groups) {
      this.groups = groups;
      this.equallyLarge = Arrays.stream(groups).allMatch(group -> group.length == groups[0].length);
      Optional<int[][]> chunks = Chunks.of(order, groups);
      this.chunked = chunks.isPresent();
      this.plan =
          Suppliers.memoize(() ->
              chunks.map(members -> new SumPlan(order, members)).or(() -> SumPlan.of(groups)));
    }

    /** Mixes at most {@link #PART} columns, in the calling thread. */
    void means(int from, int length, float[][] out, int at) {
      // The JIT makes vectors of plain loops with equal offsets, which beat scalar tiles
      boolean plain = !chunked && at == from && Vectors.kernels() instanceof ScalarKernels;
      boolean tiled = length == PART && !plain && inTiles(from, out, at);
      for (int g = 0; g < groups.length; g++) {
        if (!tiled || !Vectors.allFinite(out[g], at, at + length)) {
          RowMeans.mean(groups[g], from, length, out[g], at);
        }
      }
    }

    /** Returns false if the groups overlap too little; nothing is written then. */
    private boolean inTiles(int from, float[][] out, int at) {
      plan.get().ifPresent(sums -> follow(sums, from, out, at));
      return plan.get().isPresent();
    }

    /**
     * Hands the sums of {@link #PART} columns to a sorter, which divides fewer of them than {@link
     * #means} would.
     *
     * @param wires for each value of a column, the number of its group
     * @return false if the groups are not fit for that, or the sorter returns false
     */
    boolean sort(int from, int[] wires, Predicate<ColumnSorter.Sums> sorter) {
      if (!equallyLarge || plan.get().isEmpty()) {
        return false;
      }
      float[][] tiles = take(plan.get().get());
      boolean sorted =
          sorter.test(
              new TiledSums(
                  plan.get().get(), from, tiles[0], origin(tiles[0]), wires, groups[0].length));
      idle.offer(tiles);
      return sorted;
    }

    /** Looking for the best one pays only with many rows. */
    private int origin(float[] tile) {
      return chunked ? Vectors.kernels().tiles().origin(tile) : 0;
    }

    private float[][] take(SumPlan sums) {
      float[][] taken = idle.poll();
      return taken != null && taken[0].length >= sums.size()
          ? taken
          : new float[chunked ? CHUNKED_TILES : PART / Vectors.kernels().tiles().columns()]
              [sums.size()];
    }

    private void follow(SumPlan sums, int from, float[][] out, int at) {
      float[][] tiles = take(sums);
      int width = tiles.length * Vectors.kernels().tiles().columns();
      int[] origins = new int[tiles.length];
      Arrays.setAll(origins, t -> origin(tiles[t]));
      for (int k = 0; k < PART; k += width) {
        follow(sums, tiles, origins, from + k, out, at + k);
      }
      idle.offer(tiles);
    }

    private void follow(
        SumPlan sums, float[][] tiles, int[] origins, int from, float[][] out, int at) {
      TileKernels kernels = Vectors.kernels().tiles();
      int columns = kernels.columns();
      float[][] rows = sums.rows();
      for (int i = 0; i < rows.length; i++) {
        for (int t = 0; t < tiles.length; t++) {
          System.arraycopy(
              rows[i], from + t * columns, tiles[t], origins[t] + i * columns, columns);
        }
      }
      for (int t = 0; t < tiles.length; t++) {
        sums.run(tiles[t], origins[t]);
      }
      for (int g = 0; g < groups.length; g++) {
        for (int t = 0; t < tiles.length; t++) {
          kernels.divide(
              tiles[t], origins[t] + sums.result(g), groups[g].length, out[g], at + t * columns);
        }
      }
    }
  }

  /** Sums each tile just before the sorter needs it, so that the sums are still in cache. */
  @SuppressWarnings("ArrayRecordComponent")
  private record TiledSums(
      SumPlan plan, int start, float[] tile, int origin, int[] groups, int terms)
      implements ColumnSorter.Sums {
    @Override
    public int count() {
      return groups.length;
    }

    @Override
    public boolean encode(int from, int length, int[][] wires) {
      TileKernels kernels = Vectors.kernels().tiles();
      boolean finite = true;
      for (int at = 0; at < length; at += kernels.columns()) {
        float[][] rows = plan.rows();
        for (int i = 0; i < rows.length; i++) {
          System.arraycopy(
              rows[i], start + from + at, tile, origin + i * kernels.columns(), kernels.columns());
        }
        plan.run(tile, origin);
        for (int i = 0; i < groups.length; i++) {
          finite &= kernels.encode(tile, origin + plan.result(groups[i]), wires[i], at);
        }
      }
      return finite;
    }
  }
}
