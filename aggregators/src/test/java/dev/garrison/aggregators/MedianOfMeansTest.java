package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MedianOfMeansTest extends CoordinateWiseContract {
  private static final Seed SEED = new Seed(7);

  MedianOfMeansTest() {
    super(
        "median-of-means",
        cohort -> new MedianOfMeans(cohort, OptionalInt.empty(), SEED),
        0x530d0f65);
  }

  @Override
  double value(double[] sorted, int f) {
    return Rows.median(sorted);
  }

  /** The median of the groups' means, each of the finite values. */
  @Override
  protected double[] oracle(double[][] rows, int f) {
    int n = rows.length;
    int k = 2 * f + 1;
    int[] ends = IntStream.rangeClosed(1, k).map(g -> g * n / k).toArray();
    int[][] groups = RowGroups.shuffled(n, SEED.derive("median-of-means", 0), ends);
    double[][] means = new double[k][rows[0].length];
    for (int g = 0; g < k; g++) {
      for (int c = 0; c < means[g].length; c++) {
        int column = c;
        means[g][c] =
            Arrays.stream(groups[g])
                .mapToDouble(i -> rows[i][column])
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
      }
    }
    return super.oracle(means, f);
  }

  @Override
  protected boolean isSymmetric() {
    return false;
  }

  private static float[] aggregate(int buckets, long seed, Proposals proposals) {
    float[] out = new float[proposals.dimension()];
    new MedianOfMeans(new Cohort(proposals.count(), 0), OptionalInt.of(buckets), new Seed(seed))
        .aggregate(proposals, out);
    return out;
  }

  @Test
  void withOneGroupIsTheMeanAndWithAllTheMedian() {
    Proposals proposals =
        Proposals.of(new float[] {1}, new float[] {2}, new float[] {30}, new float[] {3});
    assertArrayEquals(new float[] {9}, aggregate(1, 1, proposals));
    assertArrayEquals(new float[] {2.5f}, aggregate(4, 1, proposals));
  }

  @Test
  void withTwoGroupsOfThreeRowsIsTheMeanOfAMeanAndARow() {
    Proposals proposals = Proposals.of(new float[] {0}, new float[] {4}, new float[] {16});
    Set<Float> seen = new HashSet<>();
    for (long seed = 0; seed < 40; seed++) {
      seen.add(aggregate(2, seed, proposals)[0]);
    }
    // (0 + (4 + 16)/2)/2, (4 + (0 + 16)/2)/2, (16 + (0 + 4)/2)/2: seeds 0 to 39 draw all
    assertEquals(Set.of(5f, 6f, 9f), seen);
  }

  @Test
  void shufflesAfreshAtEveryStep() {
    float[][] rows = Rows.random(61, 9, 1);
    Set<Float> seen = new HashSet<>();
    for (long step = 0; step < 20; step++) {
      int[] workers = IntStream.range(0, 9).toArray();
      seen.add(aggregate(3, 1, new Proposals(step, workers, rows))[0]);
    }
    assertTrue(seen.size() > 10, "seed 61: " + seen);
  }

  @Test
  void refusesANumberOfGroupsThatTheByzantineCouldWinOrThatAreEmpty() {
    Cohort cohort = new Cohort(9, 2);
    for (int buckets : new int[] {1, 4, 10}) {
      Exception e =
          assertThrows(
              IllegalArgumentException.class,
              () -> new MedianOfMeans(cohort, OptionalInt.of(buckets), SEED));
      assertEquals(
          "median-of-means: needs 2f + 1 = 5 <= buckets <= n = 9, got buckets=" + buckets,
          e.getMessage());
    }
  }
}
