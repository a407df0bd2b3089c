package dev.garrison.runner.training;

import com.google.common.math.Stats;
import java.util.Collection;
import java.util.NavigableMap;

/** Tells whether a targeted attack's success was still rising when a run ended. */
final class SuccessTrend {
  /** The remark on such a run. */
  static final String RISING =
      "its success was still rising at the end, so a longer run may give more";

  /** A smaller gain may be the noise of training. */
  private static final double LEAST_GAIN = 0.005;

  /** Above this, a longer run has little to add. */
  private static final double COMPLETE = 0.95;

  private SuccessTrend() {}

  /**
   * Compares the mean of the run's last third with that of its middle third. The first third is
   * left out, since an untrained model answers the target by chance.
   *
   * @param successes by step, at least one
   */
  static boolean isRising(NavigableMap<Long, Double> successes) {
    long end = successes.lastKey();
    Collection<Double> middle = successes.subMap(end / 3, false, 2 * end / 3, true).values();
    return !middle.isEmpty()
        && successes.get(end) < COMPLETE
        && Stats.meanOf(successes.tailMap(2 * end / 3, false).values()) - Stats.meanOf(middle)
            > LEAST_GAIN;
  }
}
