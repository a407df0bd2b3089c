package dev.garrison.aggregators.kernels;

import com.google.common.collect.Multimaps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The sums of overlapping groups of rows, as additions within one tile. Each row and each partial
 * sum has a place in the tile. Every group is summed in its own order, and groups that begin alike
 * share that part. Immutable.
 */
final class SumPlan {
  /**
   * Terms that all groups add before any goes on, so that their rows stay in the first-level cache.
   */
  private static final int ROUND = 48;

  /** A shorter common beginning costs more to store than to add again. */
  private static final int WORTH_SHARING = 4;

  /** Copying a row into a tile pays if that many groups use it. */
  private static final int USES = 4;

  @SuppressWarnings("ArrayRecordComponent")
  private record Sum(int round, int[] terms, int place) {}

  private final TileKernels kernels = Vectors.kernels().tiles();
  private final float[][] rows;
  private final int[][] groups;
  private final int[] results;
  private final List<Sum> sums = new ArrayList<>();
  private int size;

  /**
   * @param groups numbers of each group's rows, at least one
   * @param rows they have the first places
   */
  private SumPlan(int[][] groups, float[][] rows) {
    this.rows = rows;
    this.groups = groups;
    this.results = new int[groups.length];
    this.size = rows.length * kernels.columns();
    branch(IntStream.range(0, groups.length).boxed().toList(), 0, 0, -1);
    sums.sort(Comparator.comparingInt(Sum::round));
  }

  /** Returns empty if the groups overlap too little. */
  static Optional<SumPlan> of(float[][][] groups) {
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
    float[][] rows = new float[numbers.size()][];
    numbers.forEach((row, i) -> rows[i] = row);
    return terms / USES >= rows.length ? Optional.of(new SumPlan(members, rows)) : Optional.empty();
  }

  /** The rows, in the order of their places. */
  float[][] rows() {
    return rows;
  }

  /** Elements of a tile. */
  int size() {
    return size;
  }

  /** Where a group's sum begins in the tile. */
  int result(int group) {
    return results[group];
  }

  /** Computes all sums in a tile that holds the rows. */
  void run(float[] tile) {
    for (int k = 0; k < sums.size(); k++) {
      kernels.sum(tile, sums.get(k).terms, sums.get(k).place);
    }
  }

  /**
   * Plans for groups that agree in {@code depth} terms, of which {@code done} are summed at {@code
   * place}.
   */
  private void branch(List<Integer> some, int depth, int done, int place) {
    for (List<Integer> alike :
        Multimaps.index(some, g -> depth < groups[g].length ? groups[g][depth] : -1)
            .asMap()
            .values()
            .stream()
            .map(List::copyOf)
            .toList()) {
      int[] group = groups[alike.get(0)];
      int common =
          alike.stream()
              .mapToInt(g -> Arrays.mismatch(group, groups[g]))
              .filter(at -> at >= 0)
              .min()
              .orElse(-1);
      if (common < 0) {
        int result = add(group, done, group.length, place);
        alike.forEach(g -> results[g] = result);
      } else if (common - done < WORTH_SHARING) {
        branch(alike, common, done, place);
      } else {
        branch(alike, common, common, add(group, done, common, place));
      }
    }
  }

  /** Adds terms [from, to) to the sum at {@code before}; returns the new sum's place. */
  private int add(int[] group, int from, int to, int before) {
    if (from == to) {
      return before;
    }
    int place = size;
    size += kernels.columns();
    for (int start = from, end; start < to; start = end) {
      end = Math.min(to, (start / ROUND + 1) * ROUND);
      int[] terms = new int[end - start + Math.min(start, 1)];
      terms[0] = start == from ? before : place;
      for (int k = start; k < end; k++) {
        terms[terms.length - end + k] = group[k] * kernels.columns();
      }
      sums.add(new Sum(start / ROUND, terms, place));
    }
    return place;
  }
}
