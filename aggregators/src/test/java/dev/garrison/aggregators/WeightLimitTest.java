package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class WeightLimitTest {
  private static WeightLimit limit(int n, int f, long... weights) {
    return new WeightLimit("median", new Cohort(n, f), Weights.of(weights));
  }

  private static String refusal(int n, int f, long... weights) {
    return assertThrows(IllegalArgumentException.class, () -> limit(n, f, weights)).getMessage();
  }

  @Test
  void saysWhoHoldsHalfAndWhichCapWouldDo() {
    assertEquals(
        "median: no 2 workers may hold half of the weight, got 2 x 640 of 720:"
            + " workers 0 (600), 1 (40); --weight-cap 39 would do",
        refusal(7, 2, 600, 40, 30, 20, 10, 10, 10));
    assertEquals(
        "median: no worker may hold half of the weight, got 2 x 100 of 200:"
            + " worker 3 (100); --weight-cap 99 would do",
        refusal(5, 1, 10, 30, 40, 100, 20));
  }

  @Test
  void exactlyHalfIsTooMuch() {
    assertDoesNotThrow(() -> limit(3, 1, 5, 3, 3));
    refusal(3, 1, 5, 3, 2);
  }

  @Test
  void aPartOfTheWorkersMayBeTheWorst() {
    // Of all five worker 0 holds less than half; with the two lightest it holds more
    assertDoesNotThrow(() -> limit(5, 1, 5, 4, 4, 2, 1));
    assertEquals(
        "median: no worker may hold half of the weight, got 2 x 5 of 8:"
            + " worker 0 (5); --weight-cap 2 would do",
        refusal(3, 1, 5, 4, 4, 2, 1));
  }

  @Test
  void missingWorkersMayBreakItAtAStep() {
    WeightLimit limit = limit(5, 1, 5, 4, 4, 2, 1);
    limit.checkStep(new int[] {0, 1, 2, 4}, 1);
    limit.checkStep(new int[] {0, 3, 4}, 0);
    Exception e =
        assertThrows(
            NotEnoughProposalsException.class, () -> limit.checkStep(new int[] {0, 3, 4}, 1));
    assertEquals(
        "median: no worker may hold half of the weight, got 2 x 5 of 8 in usable proposals:"
            + " worker 0 (5)",
        e.getMessage());
  }

  @Property(tries = 300, seed = "20261120")
  void noGreaterCapThanTheOneNamedWouldDo(
      @ForAll int seed,
      @ForAll @IntRange(min = 3, max = 11) int all,
      @ForAll @IntRange(max = 3) int f,
      @ForAll @IntRange(min = 1, max = 12) int drawn) {
    int n = Math.min(drawn, all);
    if (n < 2 * f + 1) {
      return;
    }
    long[] weights = new SplittableRandom(seed).longs(all, 1, 61).toArray();
    long greatest = 60;
    while (!holdsForAnyDraw(Weights.of(weights).capped(greatest), all, n, f)) {
      greatest--;
    }
    if (greatest == 60) {
      assertDoesNotThrow(() -> limit(n, f, weights));
    } else {
      String message = refusal(n, f, weights);
      assertEquals(greatest + " would do", message.substring(message.indexOf("cap ") + 4));
    }
  }

  /** Tries all of them. */
  private static boolean holdsForAnyDraw(Weights weights, int all, int n, int f) {
    return IntStream.range(0, 1 << all)
        .filter(set -> Integer.bitCount(set) == n)
        .allMatch(set -> {
          long[] drawn =
              IntStream.range(0, all)
                  .filter(i -> (set >> i & 1) == 1)
                  .mapToLong(weights::of)
                  .toArray();
          return 2 * WeightedContract.heaviest(drawn, f) < Arrays.stream(drawn).sum();
        });
  }
}
