package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressDeadlineTest {
  @Test
  void neitherBytesNorAnExcuseMoveAFrozenDeadline() {
    ProgressDeadline deadline = new ProgressDeadline(0);
    deadline.freeze();
    assertFalse(deadline.isOver(15_000_000_000L, 1_000_000, true));
    assertTrue(deadline.isOver(16_000_000_000L, 2_000_000, true));
  }

  /**
   * The allowance is 15.2 s, and a sender at half the least rate uses up half a second of it each
   * second.
   */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, 16",
    "0, 50000, 0, -1",
    "0, 25000, 0, 31",
    "1000000000, 0, 0, 17",
    "0, 0, 300, 316"
  })
  void itEndsOnlyForASenderThatFallsBehindWithoutAnExcuse(
      long burst, long rate, int excusedUntil, int end) {
    ProgressDeadline deadline = new ProgressDeadline(0);
    assertEquals(
        end,
        IntStream.range(1, 1000)
            .filter(second ->
                deadline.isOver(
                    second * 1_000_000_000L, burst + rate * second, second <= excusedUntil))
            .findFirst()
            .orElse(-1));
  }
}
