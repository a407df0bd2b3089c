package dev.garrison.cluster.remote;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Decides how far apart a step's requests go to the nodes. With a gap between them, the first
 * proposals come up the server's link while the last parameters still go down.
 *
 * <p>A {@link GapTrial} chooses the gap, which may be 0. The trial is repeated so rarely that it
 * costs about 1% of the time, and at once if steps with the chosen gap change. This class reads no
 * clock. Not thread-safe.
 */
final class Timetable {
  private static final Logger LOG = LogManager.getLogger();

  /** The first steps load and compile, so they are not timed. */
  private static final int WARM_UP_STEPS = 2;

  /** The time between two trials, as a multiple of the time that the first of them lost. */
  private static final int PAUSE_PER_LOSS = 100;

  private static final int MIN_PAUSE_STEPS = 32;
  private static final int MAX_PAUSE_STEPS = 512;

  /** Steps whose median is compared with the trial's result. */
  private static final int CHECKED_STEPS = 5;

  /** The factor by which the response time may change before the trial counts as outdated. */
  private static final double MAX_DRIFT = 1.5;

  /** The timeout is at least this many times as long as the span of the requests. */
  private static final int TIMEOUT_PER_SPAN = 10;

  private final List<StepTiming> recent = new ArrayList<>();
  private Optional<GapTrial> trial = Optional.empty();

  /** The trial's result while a gap is in use. */
  private Optional<GapTrial.Choice> inUse = Optional.empty();

  private long stepsUntilTrial = WARM_UP_STEPS;

  /**
   * Returns the gap for the next step, in nanoseconds.
   *
   * @param nodes how many nodes it asks
   * @param timeout its timeout, in nanoseconds
   */
  long gap(int nodes, long timeout) {
    if (nodes < 2) {
      return 0;
    }
    long chosen = inUse.map(choice -> choice.chosen().gap()).orElse(0L);
    long wanted = trial.map(GapTrial::gap).orElse(chosen);
    return Math.min(wanted, timeout / TIMEOUT_PER_SPAN / (nodes - 1));
  }

  /** Records a step that ended before its timeout. */
  void finished(StepTiming step) {
    if (step.nodes() < 2) {
      return;
    }
    if (trial.isPresent()) {
      trial.get().add(step).ifPresent(this::adopt);
    } else if (--stepsUntilTrial <= 0 || isOutdated(step)) {
      inUse = Optional.empty();
      trial = Optional.of(new GapTrial());
    }
  }

  /** Records a step that reached its timeout. The next steps ask all nodes at once. */
  void timedOut() {
    trial = Optional.empty();
    inUse = Optional.empty();
    stepsUntilTrial = MIN_PAUSE_STEPS;
  }

  private void adopt(GapTrial.Choice choice) {
    GapResult chosen = choice.chosen();
    LOG.debug("the gap between requests is chosen: {}", choice);
    trial = Optional.empty();
    inUse = chosen.gap() > 0 ? Optional.of(choice) : Optional.empty();
    recent.clear();
    long pause = PAUSE_PER_LOSS * choice.lost() / Math.max(1, chosen.total());
    stepsUntilTrial = Longs.constrainToRange(pause, MIN_PAUSE_STEPS, MAX_PAUSE_STEPS);
  }

  private boolean isOutdated(StepTiming step) {
    if (inUse.isEmpty()) {
      return false;
    }
    recent.add(step);
    if (recent.size() < CHECKED_STEPS) {
      return false;
    }
    GapResult now = GapResult.staggered(recent);
    recent.clear();
    // A longer response shows in the comparison with the baseline, but a shorter one does not
    boolean gotFaster = now.response() * MAX_DRIFT < inUse.get().chosen().response();
    return gotFaster || !now.beats(inUse.get().baseline());
  }
}
