package dev.garrison.cluster;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Ordering;
import java.time.Duration;
import java.util.Queue;

/**
 * A timeout that follows the response times of recent steps: {@code max(2 s, 10 × median of the
 * last 32)}. Before the first measurement it is {@value #FIRST_SECONDS} s, since the first step
 * includes loading and compiling. One thread.
 */
public final class AdaptiveTimeout implements StepTimeout {
  private static final int FIRST_SECONDS = 30;
  private static final long LEAST = Duration.ofSeconds(2).toNanos();
  private static final long MOST = Duration.ofDays(1).toNanos();
  private static final int FACTOR = 10;
  private static final int MEMORY = 32;

  private final Queue<Long> latest = EvictingQueue.create(MEMORY);
  private Duration now = Duration.ofSeconds(FIRST_SECONDS);

  @Override
  public Duration now() {
    return now;
  }

  @Override
  public void took(Duration step) {
    // Capped so that ten times the median does not overflow.
    latest.add(Math.min(step.toNanos(), MOST));
    now = Duration.ofNanos(Math.max(LEAST, FACTOR * median()));
  }

  /** The median; for an even number of values, the upper one. */
  private long median() {
    return Ordering.natural().sortedCopy(latest).get(latest.size() / 2);
  }
}
