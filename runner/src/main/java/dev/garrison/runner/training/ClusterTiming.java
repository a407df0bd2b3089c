package dev.garrison.runner.training;

import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.runner.trainers.PhaseTimes;
import java.util.Locale;

/**
 * Says in one line where the time of a cluster's step goes. The first step loads and compiles, so
 * it counts only if it is the only one. Not thread-safe.
 */
final class ClusterTiming {
  /** A smaller proposal travels in one burst, so its time is the link's delay, not its bytes. */
  private static final long LARGE_PROPOSAL = 64 << 10;

  private record Sum(
      long steps,
      long proposals,
      long total,
      long combining,
      WaitTimes waits,
      TrafficCounts bytes) {
    static final Sum NONE = new Sum(0, 0, 0, 0, WaitTimes.NONE, TrafficCounts.NONE);

    Sum plus(Sum other) {
      return new Sum(
          steps + other.steps,
          proposals + other.proposals,
          total + other.total,
          combining + other.combining,
          waits.plus(other.waits),
          bytes.plus(other.bytes));
    }
  }

  private Sum first = Sum.NONE;
  private Sum later = Sum.NONE;
  private WaitTimes waitsBefore = WaitTimes.NONE;

  /** Adds a step, given its own times and traffic, and the sum of all waits including its own. */
  void add(int proposals, PhaseTimes times, TrafficCounts bytes, WaitTimes waitsSoFar) {
    long combining = times.aggregate() + times.apply();
    Sum step =
        new Sum(1, proposals, times.total(), combining, waitsSoFar.minus(waitsBefore), bytes);
    waitsBefore = waitsSoFar;
    if (first.steps() == 0) {
      first = step;
    } else {
      later = later.plus(step);
    }
  }

  /** Returns the line, or an empty string if no step was added. */
  String text() {
    Sum sum = later.steps() > 0 ? later : first;
    if (sum.total() <= 0) {
      return "";
    }
    WaitTimes waits = sum.waits();
    long accounted = waits.computing() + waits.moving() + waits.stragglers() + sum.combining();
    double percent = 100.0 / sum.total();
    double mbitPerSecondPerByte = 8 / 1e6 / (sum.total() / 1e9);
    boolean bytesAreTheLimit =
        2 * waits.moving() > sum.total()
            && sum.bytes().received() > LARGE_PROPOSAL * sum.proposals();
    return String.format(
        Locale.ROOT,
        "timing, a step of %.1f ms: computing %.0f%%, moving %.0f%%, combining %.0f%%, stragglers %.0f%%, other %.0f%%; on average %.1f Mbit/s out and %.1f Mbit/s in%s%n",
        PhaseTimes.ms(sum.total()) / sum.steps(),
        percent * waits.computing(),
        percent * waits.moving(),
        percent * sum.combining(),
        percent * waits.stragglers(),
        percent * Math.max(0, sum.total() - accounted),
        mbitPerSecondPerByte * sum.bytes().sent(),
        mbitPerSecondPerByte * sum.bytes().received(),
        bytesAreTheLimit ? "; moving dominates, so try a --codec that sends fewer bytes" : "");
  }
}
