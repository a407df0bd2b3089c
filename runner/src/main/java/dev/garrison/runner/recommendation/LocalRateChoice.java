package dev.garrison.runner.recommendation;

import com.google.common.math.LongMath;
import dev.garrison.runner.options.internal.Flags;

/** Chooses the learning rate of local steps, by the trials that also set the server's rate. */
final class LocalRateChoice {
  /** Plain steps leave a plateau much later than normalized ones do, so their trial is longer. */
  private static final int TRIAL_STEPS = 100;

  private LocalRateChoice() {}

  static void make(Choices run) {
    if (run.config.rounds().localSteps() == 0 || !run.isOpen(Flags.LOCAL_LEARNING_RATE)) {
      return;
    }
    double guess = run.isRegression() ? 0.02 : RateChoice.CAUTIOUS;
    double rate =
        GradientProbe.with(run, probe -> measured(run, probe, guess))
            .orElseGet(() -> assumed(run, guess));
    run.choose(Flags.LOCAL_LEARNING_RATE, FallingRate.roundedText(rate));
  }

  private static double assumed(Choices run, double guess) {
    run.notes.add(
        "local steps are not clipped, so their rate suits only scaled data; give a lower --local-learning-rate if the loss rises");
    return guess;
  }

  private static double measured(Choices run, GradientProbe probe, double guess) {
    int localSteps = run.config.rounds().localSteps();
    RateTrial trial =
        new RateTrial(
            run, probe, LongMath.saturatedMultiply(run.lastStep(0), localSteps), TRIAL_STEPS);
    RateLadder ladder =
        trial.ladder(rung -> trial.withLocalSteps(guess * RateLadder.factor(rung), localSteps));
    return guess * RateLadder.factor(ladder.search(0));
  }
}
