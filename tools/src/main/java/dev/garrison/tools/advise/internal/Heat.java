package dev.garrison.tools.advise.internal;

import java.util.List;

/** One run of the race. */
record Heat(Candidate defence, String attack, long seed) {
  /** The attack of a clean run. */
  static final String NONE = "none";

  /**
   * How it ended, on the validation examples.
   *
   * @param accuracy 0 if the model diverged
   * @param success of the backdoor; NaN if it was not measured
   * @param defenceMillis mean time of the defence in a step; NaN if the model diverged
   * @param remarks on the limits of the attack
   */
  record Score(double accuracy, double success, double defenceMillis, List<String> remarks) {}

  @Override
  public String toString() {
    return "%s under %s, seed %d".formatted(defence, attack, seed);
  }
}
