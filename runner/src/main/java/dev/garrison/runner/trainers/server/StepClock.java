package dev.garrison.runner.trainers.server;

import dev.garrison.core.Timeline;
import dev.garrison.runner.trainers.PhaseTimes;
import java.util.HashMap;
import java.util.Map;

/** Times the phases of the server's steps, and notes them on the timeline. Not thread-safe. */
final class StepClock {
  static final String COLLECT = "wait for proposals";
  static final String ATTACK = "attack";
  static final String AGGREGATE = "aggregate";
  static final String APPLY = "apply";

  private final Map<String, Long> nanos = new HashMap<>();
  private long previousEnd;
  private long phaseStart;

  void start() {
    phaseStart = System.nanoTime();
    if (previousEnd == 0) {
      previousEnd = phaseStart;
    }
  }

  void end(String phase) {
    long start = phaseStart;
    phaseStart = System.nanoTime();
    Timeline.note(phase, start, phaseStart);
    nanos.put(phase, phaseStart - start);
  }

  /** Ends the step. Without an adversary, the attack's time is given as 0. */
  PhaseTimes finish(boolean hasAdversary) {
    long attack = hasAdversary ? nanos.get(ATTACK) : 0;
    long start = previousEnd;
    previousEnd = System.nanoTime();
    return new PhaseTimes(
        nanos.get(COLLECT), attack, nanos.get(AGGREGATE), nanos.get(APPLY), 0, previousEnd - start);
  }
}
