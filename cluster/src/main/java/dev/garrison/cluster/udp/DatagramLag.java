package dev.garrison.cluster.udp;

import java.time.Duration;
import java.util.Arrays;

/**
 * Learns how far one worker's datagrams lag behind its answers, which travel over TCP, and so how
 * long to wait for missing ones. Only the worker's own datagrams count, so a liar changes no other
 * worker's wait. Times are those of {@link System#nanoTime}. Thread-safe.
 */
final class DatagramLag {
  /** Silence after which missing datagrams count as lost; covers the variation of delays. */
  static final long QUIET = Duration.ofMillis(20).toNanos();

  /**
   * Takes the place of {@link #QUIET} until the worker has first lost a datagram. Before that,
   * missing ones are most likely late, and the lag may not be known yet.
   */
  static final long LOSSLESS_WAIT = Duration.ofSeconds(1).toNanos();

  /** How many steps late a datagram can be and still be measured. */
  private static final int STEPS = 256;

  /** The lag shrinks by this fraction with each row, unless its datagrams confirm it. */
  private static final int DECAY = 8;

  private static final long NO_STEP = Long.MIN_VALUE;

  private final long[] steps = new long[STEPS];
  private final long[] answeredAt = new long[STEPS];
  private long lag;
  private boolean lossy;

  DatagramLag() {
    Arrays.fill(steps, NO_STEP);
  }

  /** Begins a row, also for a step that had one before. */
  synchronized void expected(long step) {
    steps[slot(step)] = NO_STEP;
    lag -= lag / DECAY;
  }

  /** Notes the worker's answer, and returns the nanoseconds to wait for its missing datagrams. */
  synchronized long answered(long step, long now) {
    steps[slot(step)] = step;
    answeredAt[slot(step)] = now;
    return (lossy ? QUIET : LOSSLESS_WAIT) + 2 * lag;
  }

  /** Measures a datagram, also one that is too late to be used. */
  synchronized void arrived(long step, long now) {
    if (step != NO_STEP && steps[slot(step)] == step) {
      lag = Math.max(lag, now - answeredAt[slot(step)]);
    }
  }

  /** Notes that a row was finished without some of its datagrams. */
  synchronized void lost() {
    lossy = true;
  }

  private static int slot(long step) {
    return Math.floorMod(step, STEPS);
  }
}
