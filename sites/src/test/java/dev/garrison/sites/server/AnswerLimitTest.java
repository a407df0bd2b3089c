package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.cluster.AdaptiveTimeout;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.StepTimeout;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerLimitTest {
  private static final long SECOND = 1_000_000_000;

  private static AnswerLimit limit(StepTimeout timeout) {
    return new AnswerLimit(
        new SitePool.Patience(timeout, 1, 1, () -> false, Optional.empty(), Optional.empty()));
  }

  /** The last second that is in time, for a site that has moved so many bytes by each second. */
  private static long lastSecond(AnswerLimit limit, long modelBytes, LongUnaryOperator moved) {
    TransferAllowance allowance = new TransferAllowance(modelBytes, 0);
    long second = 0;
    while (!limit.isOver(
        second * SECOND, allowance.unexplained(second * SECOND, moved.applyAsLong(second)))) {
      second++;
    }
    return second - 1;
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 10", "0, 15, 150", "0, 100, 600", "2, 0, 2", "60, 1, 60", "3600, 1, 3600"})
  void theFasterHalfAndTheStepTimeoutSetTheLimit(int timeout, int half, int expected) {
    AnswerLimit limit =
        limit(timeout == 0 ? new AdaptiveTimeout() : new FixedTimeout(Duration.ofSeconds(timeout)));
    limit.halfDone(half * SECOND, AnswerLimit.LIKE_OTHERS);
    assertEquals(expected, lastSecond(limit, 0, second -> 0));
  }

  @Test
  void theWarningStatesTheRealWaitWithItsTimeForTransfers() {
    AnswerLimit limit = limit(new AdaptiveTimeout());
    limit.halfDone(0, AnswerLimit.LIKE_OTHERS);
    long waited = lastSecond(limit, 1_320_000, _ -> 0);
    assertEquals(
        "did not score step 0 within 62 s",
        limit.exceeded("score step 0", waited * SECOND).replaceFirst(";.*", ""));
  }

  @Test
  void onlyBytesThatMoveEarnTime() {
    AnswerLimit limit = limit(new AdaptiveTimeout());
    limit.halfDone(0, AnswerLimit.LIKE_OTHERS);
    long model = 400_000_000;
    // The buffers hold 94 s of the slowest link, and the model takes 8,000 s on it
    assertEquals(104, lastSecond(limit, model, second -> 0));
    assertEquals(104, lastSecond(limit, model, second -> model + second));
    assertEquals(208, lastSecond(limit, model, second -> 25_000 * second));
    assertEquals(8104, lastSecond(limit, model, second -> Math.min(model, 50_000 * second)));
    assertEquals(32_104, lastSecond(limit, model, second -> 50_000 * second));
  }
}
