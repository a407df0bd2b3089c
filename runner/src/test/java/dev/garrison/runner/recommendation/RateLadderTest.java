package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLadderTest {
  /**
   * The losses are those of the rungs −4 to 4, and the outer ones go on beyond. The initial loss is
   * 2.
   */
  @ParameterizedTest
  @CsvSource({
    "a small gain does not count, 2 2 2 0.95 1 0.95 2 2 2, 0",
    "nothing learns, 2 2 2 2 2 2 2 2 2, 0",
    "several high rates are equally useless, 1.5 1 2 2 2 2 2 2 2, -3",
    "a doubled gain counts, 2 2 2 2 1.98 1.93 1.92 9 9, 1",
    "small gains add up, 2 2 2 2 2 1.95 1.5 1 9, 3",
    "a gain behind a clear loss is chance, 2 2 2 2 1 2 0 0 0, 0",
    "dead nets are left behind, 2 2 2 Infinity Infinity Infinity Infinity Infinity Infinity, -2"
  })
  void leavesTheFirstGuessOnlyForAClearlyBetterRung(String reason, String losses, int expected) {
    List<Double> byRung = Splitter.on(' ').splitToStream(losses).map(Double::valueOf).toList();
    RateLadder ladder =
        new RateLadder(rung -> byRung.get(Math.max(0, Math.min(8, rung + 4))), 2, 0.1);

    assertEquals(expected, ladder.search(0), reason);
  }
}
