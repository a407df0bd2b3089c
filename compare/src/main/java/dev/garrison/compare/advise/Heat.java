package dev.garrison.compare.advise;

import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.IdleSeeds;
import dev.garrison.compare.triggers.TriggerProbe;
import java.util.List;

/** One run of the race. */
record Heat(Candidate defence, String attack, long seed) {
  /** The attack of a clean run. */
  static final String NONE = "none";

  /**
   * How it ended, on the validation examples.
   *
   * @param model that of a diverged run also if most steps were skipped
   * @param success of the backdoor; NaN if it was not measured
   * @param defenceMillis mean time of the defence in a step; NaN if the model diverged
   * @param remarks on the limits of the attack
   * @param probed the triggers and baselines that a clean run gave
   * @param halted whether most steps were skipped
   */
  record Score(
      Assessment model,
      double success,
      double defenceMillis,
      List<String> remarks,
      TriggerProbe.Result probed,
      boolean halted) {
    /** That of a run that skipped most steps. */
    static final Score HALTED =
        new Score(
            Assessment.DIVERGED, Double.NaN, Double.NaN, List.of(), TriggerProbe.Result.NONE, true);

    Score(Assessment model, double success, double defenceMillis, List<String> remarks) {
      this(model, success, defenceMillis, remarks, TriggerProbe.Result.NONE, false);
    }

    /** Returns whether no attacker acted. */
    boolean isIdle() {
      return IdleSeeds.isIdle(remarks);
    }
  }

  boolean isClean() {
    return attack.equals(NONE);
  }

  /** The same defence and seed under another attack. */
  Heat under(String other) {
    return new Heat(defence, other, seed);
  }

  @Override
  public String toString() {
    return "%s under %s, seed %d".formatted(defence, attack, seed);
  }
}
