package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateWaitTest {
  private static final long SECOND = 1_000_000_000;

  /** Of seven workers, some deliver in the tenth second, and the others send at a steady rate. */
  @ParameterizedTest
  @CsvSource({
    "2, 5, 500000, 81",
    "2, 5, 1, 16",
    "2, 4, 500000, -1",
    "2, 0, 50000, -1",
    "0, 6, 500000, -1"
  })
  void onlyAsManyAsMayLieRunOutOfTimeWhileTheirBytesArrive(
      int byzantine, int prompt, long rate, int end) {
    StateWait wait = new StateWait(0, byzantine);
    wait.delivered(10 * SECOND, prompt);
    assertEquals(
        end,
        IntStream.range(1, 1000)
            .filter(second ->
                wait.isOver(second * SECOND, second < 10 ? 7 : 7 - prompt, rate * second, false))
            .findFirst()
            .orElse(-1));
  }

  @Test
  void aDelayIsWhatGoesBeyondTwiceTheTimeOfTheOthers() {
    StateWait wait = new StateWait(0, 1);
    wait.delivered(10 * SECOND, 2);
    wait.isOver(10 * SECOND, 1, 0, false);
    assertEquals(0, wait.delayBy(10 * SECOND));
    // A failure is charged from the last delivery on, since the wait for it was in vain
    assertEquals(2 * SECOND, wait.delayBy(12 * SECOND));
    wait.delivered(25 * SECOND, 1);
    assertEquals(5 * SECOND, wait.delayBy(25 * SECOND));
  }
}
