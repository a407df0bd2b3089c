package dev.garrison.aggregators.algorithms;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Random groups of rows, the same whenever they are drawn again. */
public final class RowGroups {
  private RowGroups() {}

  /**
   * The numbers 0 … n − 1, shuffled and cut.
   *
   * @param n at least 1
   * @param ends where in the shuffled order each group ends, increasing up to n
   * @return each group in increasing order; the groups in the order of their least number
   */
  public static int[][] shuffled(int n, Seed seed, int[] ends) {
    int[] order = new int[n];
    SplittableRandom random = seed.random();
    for (int i = 0; i < n; i++) {
      int j = random.nextInt(i + 1);
      order[i] = order[j];
      order[j] = i;
    }
    int[][] groups = new int[ends.length][];
    for (int g = 0; g < ends.length; g++) {
      groups[g] = Arrays.copyOfRange(order, g == 0 ? 0 : ends[g - 1], ends[g]);
      Arrays.sort(groups[g]);
    }
    Arrays.sort(groups, (a, b) -> Integer.compare(a[0], b[0]));
    return groups;
  }

  /** The same for so many groups, whose sizes differ by 1 at most. */
  public static int[][] shuffled(int n, Seed seed, int groups) {
    int[] ends = IntStream.range(0, groups).map(g -> (int) ((g + 1L) * n / groups)).toArray();
    return shuffled(n, seed, ends);
  }

  /** The rows of each group, themselves. */
  public static float[][][] rows(float[][] rows, int[][] groups) {
    float[][][] members = new float[groups.length][][];
    for (int g = 0; g < groups.length; g++) {
      members[g] = new float[groups[g].length][];
      for (int k = 0; k < groups[g].length; k++) {
        members[g][k] = rows[groups[g][k]];
      }
    }
    return members;
  }
}
