package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Floats;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LargestValuesTest {
  @Property(tries = 300, seed = "20261120")
  void agreesWithAStableSort(@ForAll float[] values, @ForAll @IntRange(max = 30) int wanted) {
    float[] twice =
        Floats.concat(values, new float[] {Float.NaN, -0f, Float.NEGATIVE_INFINITY}, values);
    int k = Math.min(wanted, twice.length);
    assertArrayEquals(bySorting(twice, k), found(twice, k));
  }

  /** Each kind of vector takes another way: through the sample, to the zeros, or past both. */
  @ParameterizedTest
  @EnumSource(LongRows.class)
  @Tag("gate")
  void longVectorsAgreeWithAStableSort(LongRows kind) {
    float[] values = kind.row(7, 40_003);
    int[] order = byFallingSize(values);
    for (int k : new int[] {0, 1, 40, 4_000, 4_100, 8_000, 20_000, 28_000, 39_990, values.length}) {
      assertArrayEquals(
          Arrays.stream(order, 0, k).sorted().toArray(), found(values, k), "seed 7, k " + k);
    }
  }

  @ParameterizedTest
  @CsvSource({"NORMAL, true", "HALF_ZEROS, true", "RISING, true", "SIGNS, false"})
  void theSampleSparesTheOtherReadingsUnlessManyAreEqual(LongRows kind, boolean spares) {
    float[] values = kind.row(7, 100_000);
    for (int k : new int[] {1, 1_000, 30_000, 70_000}) {
      assertEquals(spares, LargestValues.sampledCut(values, k).isPresent(), "seed 7, k " + k);
    }
  }

  /** About one sample in 400 does. */
  @Test
  @Tag("gate")
  void aSampleThatMisleadsChangesNothing() {
    int misled = 0;
    for (int seed = 0; misled < 3; seed++) {
      assertTrue(seed < 10_000, "no sample has missed");
      float[] values = LongRows.NORMAL.row(seed, 33_000);
      if (LargestValues.sampledCut(values, 10_000).isEmpty()) {
        misled++;
        assertArrayEquals(bySorting(values, 10_000), found(values, 10_000), "seed " + seed);
      }
    }
  }

  private static int[] found(float[] values, int k) {
    IntStream.Builder found = IntStream.builder();
    LargestValues.find(values, k, found);
    return found.build().toArray();
  }

  private static int[] bySorting(float[] values, int k) {
    return Arrays.stream(byFallingSize(values), 0, k).sorted().toArray();
  }

  static int[] byFallingSize(float[] values) {
    return IntStream.range(0, values.length)
        .boxed()
        .sorted(Comparator.<Integer, Float>comparing(c -> Math.abs(values[c])).reversed())
        .mapToInt(c -> c)
        .toArray();
  }
}
