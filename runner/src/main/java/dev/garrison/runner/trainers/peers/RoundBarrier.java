package dev.garrison.runner.trainers.peers;

import com.google.common.base.Ticker;
import dev.garrison.cluster.Neighbours;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * A node's wait for its neighbours at the end of each round. One thread.
 *
 * <p>It waits one timeout for a silent neighbour, three for one that has just connected or is
 * itself waiting, and six if it hears nobody. After a timeout, it waits for that neighbour again
 * only when the neighbour has completed two rounds. Each further timeout doubles that number.
 */
final class RoundBarrier {
  /** Least wait in the first round, in which a process still warms up. */
  private static final long WARMING = Duration.ofMinutes(1).toNanos();

  /** Longest wait once the run is to stop. */
  private static final long LAST = Duration.ofSeconds(2).toNanos();

  /** A signal wakes nobody, so the node looks this often. */
  private static final long SLICE = Duration.ofMillis(200).toNanos();

  /** How many times as long an excused neighbour may take. */
  private static final int EXCUSED = 3;

  private final Neighbours neighbours;
  private final int[] ids;
  private final Ear[] ears;
  private final long patience;
  private final BooleanSupplier stop;
  private final Ticker clock;
  private boolean warm;

  /**
   * @param ears in the order of the talk's ids
   * @param patience longest wait for a neighbour without an excuse
   * @param stop ends all waiting
   */
  RoundBarrier(PeerTalk talk, Ear[] ears, Duration patience, BooleanSupplier stop, Ticker clock) {
    this.neighbours = talk.neighbours();
    this.ids = talk.ids();
    this.ears = ears;
    this.patience = patience.toNanos();
    this.stop = stop;
    this.clock = clock;
  }

  /**
   * Waits until each neighbour has reached a round or is given up.
   *
   * @param needsCompany whether to wait longer while nobody at all is heard. A node that is cut off
   *     would otherwise run ahead, on its own data only.
   * @param repeat sends the node's message to those that may lack it
   */
  void await(long round, boolean needsCompany, Runnable repeat) {
    boolean[] givenUp = new boolean[ears.length];
    boolean announced = false;
    long waited = 0;
    // After a signal the others stop too, most likely after the same round
    for (long stopping = 0; stopping < LAST; ) {
      repeat.run();
      boolean awaited = false;
      for (int k = 0; k < ears.length; k++) {
        ears[k].listen(round);
        if (givenUp[k] || !ears[k].isAwaited(round)) {
          continue;
        }
        if (waited < allowance(k, round)) {
          awaited = true;
        } else {
          givenUp[k] = true;
          ears[k].tooLate();
        }
      }
      if (!awaited
          && !(needsCompany && waited < NodeRounds.STARTING * patience && isCutOff(round))) {
        break;
      }
      if (!announced && waited >= patience / 4) {
        neighbours.sayWaiting(round);
        announced = true;
      }
      long slice = awaitNews();
      waited += slice;
      stopping += stop.getAsBoolean() ? slice : 0;
    }
    warm = true;
  }

  private long allowance(int k, long round) {
    long usual = ears[k].isExcused(round) ? EXCUSED * patience : patience;
    return warm || !neighbours.isThere(ids[k]) ? usual : Math.max(usual, WARMING);
  }

  private boolean isCutOff(long round) {
    return Arrays.stream(ears).noneMatch(ear -> ear.hasNews(round) || ear.reached() > round)
        && Arrays.stream(ids)
            .anyMatch(id -> neighbours.connections(id) > 0 && !neighbours.isDone(id));
  }

  /** Returns the time waited, without that in which this process was suspended. */
  private long awaitNews() {
    long start = clock.read();
    neighbours.awaitNews(Duration.ofNanos(Math.min(SLICE, patience / 4)));
    return Math.min(clock.read() - start, 2 * SLICE);
  }
}
