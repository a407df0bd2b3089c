package dev.garrison.cluster.wire;

import java.time.Duration;

/** The slowest connection that a site may have. Deadlines allow for its bytes at this rate. */
public final class SlowLink {
  /** The rate in each direction, 0.4 Mbit/s. */
  public static final int BYTES_PER_SECOND = 50_000;

  private SlowLink() {}

  /** The time that some bytes take on it. */
  public static Duration time(long bytes) {
    return Duration.ofMillis(bytes / (BYTES_PER_SECOND / 1000));
  }
}
