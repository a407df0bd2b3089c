package dev.garrison.runner.trainers.server;

import dev.garrison.core.Timeline;
import dev.garrison.runner.trainers.PhaseTimes;

/** Times the phases of the server's steps, and notes them on the timeline. Not thread-safe. */
final class StepClock {
  private long previousEnd;
  private long phaseStart;
  private long compute;
  private long attack;
  private long aggregate;
  private long apply;

  void start() {
    phaseStart = System.nanoTime();
    if (previousEnd == 0) {
      previousEnd = phaseStart;
    }
  }

  void collected() {
    compute = endPhase("wait for proposals");
  }

  void attacked() {
    attack = endPhase("attack");
  }

  void aggregated() {
    aggregate = endPhase("aggregate");
  }

  void applied() {
    apply = endPhase("apply");
  }

  /** Ends the step. Without an adversary, the attack's time is given as 0. */
  PhaseTimes finish(boolean hasAdversary) {
    long start = previousEnd;
    previousEnd = System.nanoTime();
    return new PhaseTimes(
        compute, hasAdversary ? attack : 0, aggregate, apply, previousEnd - start);
  }

  private long endPhase(String name) {
    long start = phaseStart;
    phaseStart = System.nanoTime();
    Timeline.note(name, start, phaseStart);
    return phaseStart - start;
  }
}
