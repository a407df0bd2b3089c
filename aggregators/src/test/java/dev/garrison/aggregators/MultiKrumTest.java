package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class MultiKrumTest extends AggregatorContract {
  MultiKrumTest() {
    super(
        "multi-krum",
        "n >= 2f + 3",
        cohort -> new MultiKrum(cohort, OptionalInt.empty()),
        0x26edc07d);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return KrumOracle.multiKrum(rows, f, rows.length - f - 2);
  }

  private static float[] aggregate(int n, int f, int m, Proposals proposals) {
    float[] out = new float[proposals.dimension()];
    new MultiKrum(new Cohort(n, f), OptionalInt.of(m)).aggregate(proposals, out);
    return out;
  }

  @Test
  void averagesTheRowsOfLeastScore() {
    Proposals proposals =
        Proposals.of(
            new float[] {0},
            new float[] {1},
            new float[] {2},
            new float[] {10},
            new float[] {30},
            new float[] {60});
    // Scores 105, 83, 69, 245, far, far
    assertArrayEquals(new float[] {1.5f}, aggregate(6, 1, 2, proposals));
    assertArrayEquals(new int[] {0, 3, 4, 5}, proposals.excludedWorkers());
  }

  @Test
  void withOneRowIsKrum() {
    for (long seed = 0; seed < 10; seed++) {
      float[][] rows = Rows.random(seed, 9, 333);
      float[] krum = new float[333];
      new Krum(new Cohort(9, 3)).aggregate(Proposals.of(rows), krum);
      assertArrayEquals(krum, aggregate(9, 3, 1, Proposals.of(rows)), "seed " + seed);
    }
  }

  @Test
  void averagesFewerRowsWhenFewerCame() {
    float[][] rows = Rows.random(51, 7, 100);
    float[] out = aggregate(12, 2, 8, Proposals.of(rows));
    assertClose(KrumOracle.multiKrum(Rows.wide(rows), 2, 3), out, tolerance(7), "seed 51");
  }

  @Test
  void refusesMoreRowsThanCanBeTrusted() {
    Cohort cohort = new Cohort(12, 2);
    for (int m : new int[] {0, 11}) {
      Exception e =
          assertThrows(
              IllegalArgumentException.class, () -> new MultiKrum(cohort, OptionalInt.of(m)));
      assertEquals("multi-krum: needs 1 <= m <= n - f = 10, got m=" + m, e.getMessage());
    }
  }

  @Test
  void keepsAllButFRows() {
    float[][] rows = {{0}, {1}, {2}, {10}, {32}, {600}};
    assertArrayEquals(new float[] {9}, aggregate(6, 1, 5, Proposals.of(rows)));
    assertArrayEquals(new float[] {3.25f}, aggregate(6, 1, 4, Proposals.of(rows)));
    // A missing row does not let the hostile one in.
    assertArrayEquals(new float[] {9}, aggregate(7, 1, 6, Proposals.of(rows)));
    rows[5][0] = Float.NaN;
    assertArrayEquals(new float[] {9}, aggregate(6, 1, 5, Proposals.of(rows)));
  }
}
