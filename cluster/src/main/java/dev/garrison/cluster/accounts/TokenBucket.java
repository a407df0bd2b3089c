package dev.garrison.cluster.accounts;

import com.google.common.base.Ticker;
import java.time.Duration;

/** Tokens that return at a steady rate, up to a capacity. It starts full. Not thread-safe. */
public final class TokenBucket {
  private final double capacity;
  private final double nanosPerToken;
  private final Ticker clock;
  private double tokens;
  private long refilledAt;

  /** Creates a bucket that regains {@code refill} tokens in each {@code period}. */
  public TokenBucket(long capacity, long refill, Duration period, Ticker clock) {
    this.capacity = (double) capacity;
    this.nanosPerToken = (double) period.toNanos() / refill;
    this.clock = clock;
    this.tokens = this.capacity;
    this.refilledAt = clock.read();
  }

  /** Takes so many tokens. Returns false and takes none if there are fewer. */
  public boolean take(long count) {
    long now = clock.read();
    tokens = Math.min(capacity, tokens + (now - refilledAt) / nanosPerToken);
    refilledAt = now;
    if (tokens < count) {
      return false;
    }
    tokens -= count;
    return true;
  }

  /** Adds tokens, up to the capacity. */
  public void add(long count) {
    tokens = Math.min(capacity, tokens + count);
  }
}
