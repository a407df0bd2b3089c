package dev.garrison.cluster;

import java.time.Duration;

/**
 * The same timeout for every step. Immutable.
 *
 * @param length positive
 */
public record FixedTimeout(Duration length) implements StepTimeout {
  /** The default for sites, and for nodes with shards: nobody else has their rows. */
  public static final Duration FOR_OWNERS = Duration.ofHours(1);

  /** 100 years; in nanoseconds, it can be added to the clock without overflowing a long. */
  private static final Duration FOREVER = Duration.ofDays(36_500);

  /** Checks the range. */
  public FixedTimeout {
    if (length.isNegative() || length.isZero()) {
      throw new IllegalArgumentException("length: expected a positive duration, got " + length);
    }
  }

  /** No timeout: waits for all workers. */
  public static StepTimeout none() {
    return new FixedTimeout(FOREVER);
  }

  @Override
  public Duration now() {
    return length;
  }

  @Override
  public void took(Duration step) {}
}
