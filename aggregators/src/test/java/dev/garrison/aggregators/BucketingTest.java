package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BucketingTest extends PreAggregatorContract {
  private static final Seed SEED = new Seed(7);

  BucketingTest() {
    super(cohort -> new Bucketing(2, OptionalInt.empty(), SEED), 0x29ec7fd4);
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    int[] ends = IntStream.rangeClosed(1, (rows.length + 1) / 2).map(g -> 2 * g).toArray();
    ends[ends.length - 1] = rows.length;
    return Arrays.stream(RowGroups.shuffled(rows.length, SEED.derive("bucketing", step), ends))
        .map(group -> Arrays.stream(group).mapToObj(i -> rows[i]).toArray(double[][]::new))
        .map(Rows::mean)
        .toArray(double[][]::new);
  }

  @Override
  protected boolean groupsRows() {
    return true;
  }

  /** Rows 1, 2, 4, 8, …: a group's sum tells who is in it. */
  private static Proposals powersOfTwo(long step, int n) {
    float[][] rows = new float[n][1];
    Arrays.setAll(rows, i -> new float[] {1 << i});
    return proposals(step, rows);
  }

  @Test
  void everyRowIsInOneGroupOfTheGivenSize() {
    for (int size = 1; size < 6; size++) {
      for (long step = 0; step < 20; step++) {
        Proposals out = new Bucketing(size, OptionalInt.empty(), SEED).apply(powersOfTwo(step, 8));
        assertEquals((8 + size - 1) / size, out.count());
        int all = 0;
        int shorter = 0;
        for (int g = 0; g < out.count(); g++) {
          int lowest = out.worker(g) / 3;
          float mean = out.row(g)[0];
          int members = membersWithSum(mean, size, 8);
          shorter += Integer.bitCount(members) < size ? 1 : 0;
          assertEquals(lowest, Integer.numberOfTrailingZeros(members));
          assertEquals(0, all & members);
          all |= members;
        }
        assertEquals(255, all);
        assertEquals(8 % size == 0 ? 0 : 1, shorter, "size " + size);
      }
    }
  }

  /** The group with this mean: of the full size, or of what is left of n. */
  private static int membersWithSum(float mean, int size, int n) {
    for (int count : new int[] {size, n % size}) {
      float sum = mean * count;
      int members = Math.round(sum);
      // Means of thirds and fifths round; the sum is the only whole number near
      if (count > 0 && Math.abs(sum - members) < 1e-3 && Integer.bitCount(members) == count) {
        return members;
      }
    }
    throw new AssertionError("no group has mean " + mean);
  }

  @Test
  void shufflesAfreshAtEveryStepAndForEverySeed() {
    Set<List<Float>> seen = new HashSet<>();
    for (long step = 0; step < 20; step++) {
      for (long seed = 0; seed < 2; seed++) {
        Proposals out =
            new Bucketing(4, OptionalInt.empty(), new Seed(seed)).apply(powersOfTwo(step, 16));
        seen.add(Arrays.stream(out.rows()).map(row -> row[0]).toList());
      }
    }
    // Of 40 shuffles in more than two million groupings, two alike are a bug
    assertEquals(40, seen.size());
  }

  @Test
  void aGroupOfOneIsTheRowItself() {
    float[][] rows = Rows.random(41, 5, 100);
    assertArrayEquals(
        rows,
        new Bucketing(1, OptionalInt.empty(), SEED).apply(Proposals.of(rows)).rows(),
        "seed 41");
  }

  @Test
  void oneGroupIsTheMean() {
    Proposals out =
        new Bucketing(9, OptionalInt.empty(), SEED)
            .apply(Proposals.of(new float[] {1}, new float[] {4}));
    assertArrayEquals(new float[][] {{2.5f}}, out.rows());
    assertEquals(0, out.worker(0));
  }

  @Test
  void isNanOnlyWhereAGroupHasNothingFinite() {
    float nan = Float.NaN;
    float infinite = Float.NEGATIVE_INFINITY;
    Proposals out =
        new Bucketing(2, OptionalInt.empty(), SEED)
            .apply(Proposals.of(new float[] {nan, 3, 5}, new float[] {infinite, nan, 7}));
    assertArrayEquals(new float[][] {{nan, 3, 6}}, out.rows());
  }

  @Test
  void theMeanOfTheLargestFloatsIsFinite() {
    float max = Float.MAX_VALUE;
    Proposals out =
        new Bucketing(3, OptionalInt.empty(), SEED)
            .apply(Proposals.of(new float[] {max}, new float[] {max}, new float[] {max}));
    assertTrue(out.row(0)[0] == max, "mean " + out.row(0)[0]);
  }
}
