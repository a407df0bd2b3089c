package dev.garrison.aggregators.kernels;

import com.google.common.primitives.Ints;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * Means of groups of rows, combined coordinate by coordinate without ever being whole: each block
 * of columns is averaged into scratch of the size of a cache and sorted there.
 *
 * <p>Rows are not modified. Any thread; parallel over blocks of columns.
 */
public final class RowMixtures {
  /** Columns at a time, so that rows and means stay in the second-level cache. */
  private static final int PART = MixingTiles.PART;

  private final ColumnSorter sorter;
  private final boolean ofFinite;
  private final MixingTiles tiles = new MixingTiles();
  private final ConcurrentLinkedQueue<float[][]> idle = new ConcurrentLinkedQueue<>();

  /**
   * @param sorter combines the means
   */
  public RowMixtures(ColumnSorter sorter) {
    this(sorter, false);
  }

  private RowMixtures(ColumnSorter sorter, boolean ofFinite) {
    this.sorter = sorter;
    this.ofFinite = ofFinite;
  }

  /** Means of the finite values of each group at each coordinate, NaN where it has none. */
  public static RowMixtures ofFinite(ColumnSorter sorter) {
    return new RowMixtures(sorter, true);
  }

  /**
   * Combines the means of the groups.
   *
   * @param groups rows of each group, averaged in this order
   * @param f how many of the means may be Byzantine
   */
  public void combine(float[][][] groups, int f, float[] out) {
    combine(new float[0][], groups, f, out);
  }

  /** The same with the bits of {@link MixingTiles#means} for this order. */
  public void combine(float[][] order, float[][][] groups, int f, float[] out) {
    combine(order, groups, false, f, out);
  }

  /**
   * As {@link #combine(float[][], float[][][], int, float[])}, to the same bits, for rows that are
   * known to be finite. If one group comes so often that the others fit into the sorter's margin,
   * its mean is every value that the sorter looks at. The other means are then not computed.
   *
   * @param order as for {@link MixingTiles#means}
   */
  public void combineFinite(float[][] order, float[][][] groups, int f, float[] out) {
    int[] times = new int[groups.length];
    for (int g : firstOfEach(groups)) {
      times[g]++;
    }
    int most = Ints.max(times);
    float[][][] seen = groups.clone();
    if (groups.length - most <= sorter.margin(groups.length, f)) {
      Arrays.fill(seen, groups[Ints.indexOf(times, most)]);
    }
    combine(order, seen, true, f, out);
  }

  private void combine(float[][] order, float[][][] groups, boolean finite, int f, float[] out) {
    int[] first = firstOfEach(groups);
    int[] distinct = IntStream.range(0, first.length).filter(g -> first[g] == g).toArray();
    int[] wires = IntStream.of(first).map(g -> Arrays.binarySearch(distinct, g)).toArray();
    MixingTiles.Mixing mixing =
        tiles
        .new Mixing(
            order, IntStream.of(distinct).mapToObj(g -> groups[g]).toArray(float[][][]::new));
    ColumnBlocks.forEach(
        out.length,
        (from, to, block) -> {
          float[][] taken = idle.poll();
          float[][] scratch =
              taken != null && taken.length == groups.length
                  ? taken
                  : new float[groups.length][PART];
          float[][] means = new float[groups.length][];
          Arrays.setAll(means, g -> scratch[wires[g]]);
          for (int start = from; start < to; start += PART) {
            int length = Math.min(PART, to - start);
            int at = start;
            if (finite
                && length == PART
                && mixing.sort(start, wires, sums -> sorter.combineMeans(sums, f, PART, out, at))) {
              continue;
            }
            if (ofFinite) {
              for (int g : distinct) {
                RowMeans.meanOfFinite(groups[g], start, length, Float.NaN, means[g], 0);
              }
            } else {
              mixing.means(start, length, scratch, 0);
            }
            if (finite) {
              sorter.combineFinite(means, f, 0, length, out, start);
            } else {
              sorter.combine(means, f, 0, length, out, start);
            }
          }
          idle.offer(scratch);
        });
  }

  /** For each group, the number of the first one that has the very same arrays. */
  public static int[] firstOfEach(float[][][] groups) {
    Map<List<float[]>, Integer> seen = new HashMap<>();
    return IntStream.range(0, groups.length)
        .map(g -> seen.computeIfAbsent(Arrays.asList(groups[g]), group -> g))
        .toArray();
  }
}
