package dev.garrison.sites.server;

import com.google.common.collect.Comparators;
import dev.garrison.cluster.FixedTimeout;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * How long sites may take to score or confirm a model, apart from its transfer. The server cannot
 * tell a slow site from one that stalls, so each gets a step's time limit, or ten times what the
 * faster half took. One thread.
 */
final class AnswerLimit {
  /** Under an adaptive timeout, the least time for work that half of the sites have done too. */
  static final Duration LIKE_OTHERS = Duration.ofSeconds(10);

  /** The same for work about which the others' answers say little. */
  static final Duration UNLIKE_OTHERS = Duration.ofSeconds(60);

  private static final Duration MOST = Duration.ofMinutes(10);
  private static final int FACTOR = 10;

  private final BooleanSupplier stopAsked;
  private final Optional<Duration> stepTimeout;
  private long nanos;

  AnswerLimit(SitePool.Patience patience) {
    stopAsked = patience.stopAsked();
    stepTimeout = patience.fixedLimit();
    Duration most =
        patience.timeout().equals(FixedTimeout.none())
            ? FixedTimeout.FOR_OWNERS
            : Comparators.max(MOST, stepTimeout.orElse(MOST));
    nanos = patience.longestWait().orElse(most).toNanos();
  }

  /** At least half of the sites are done, after so many nanoseconds. */
  void halfDone(long elapsed, Duration least) {
    nanos = Math.min(nanos, Math.max(stepTimeout.orElse(least).toNanos(), FACTOR * elapsed));
  }

  /** The limit so far, in nanoseconds. */
  long nanos() {
    return nanos;
  }

  /** Whether a site's time is up; see {@link TransferAllowance#unexplained}. */
  boolean isOver(long elapsed, long unexplained) {
    return unexplained > nanos || (stopAsked.getAsBoolean() && elapsed > LIKE_OTHERS.toNanos());
  }

  /**
   * Says what a site has failed to do in so many nanoseconds, and which option would give it more
   * time.
   */
  String exceeded(String what, long elapsed) {
    return stopAsked.getAsBoolean()
        ? "did not " + what + " before the server was stopped"
        : "did not %s within %d s; a longer --step-timeout at the server would wait for it, up to any --max-wait"
            .formatted(what, Duration.ofNanos(elapsed).toSeconds());
  }

  /** Waits until all answers are there, or it is time to look at the limits again. */
  static void pause(Stream<CompletableFuture<?>> answers) {
    CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, 50, TimeUnit.MILLISECONDS)
        .join();
  }
}
