package dev.garrison.runner.process;

import java.time.Duration;

/** The time limit that lets a deployed node and its SSH connection outlast a network partition. */
public final class PartitionLimit {
  private static final Duration LONGEST_PARTITION = Duration.ofSeconds(60);

  /** Covers the pause between two heartbeats, and the timers' inaccuracy. */
  private static final Duration MARGIN = Duration.ofSeconds(30);

  /**
   * The silence after which either end gives up. TCP doubles its pause after each retransmission,
   * so a connection can stay silent for twice as long as the partition lasted.
   */
  public static final Duration SILENCE = LONGEST_PARTITION.multipliedBy(2).plus(MARGIN);

  private PartitionLimit() {}
}
