package dev.garrison.runner.recommendation;

import dev.garrison.runner.options.Flags;

/** Chooses the learning rate of local steps, by the trials that also set the server's rate. */
final class LocalRateChoice {
  private LocalRateChoice() {}

  static void make(Choices run) {
    if (run.config.rounds().localSteps() == 0 || !run.isOpen(Flags.LOCAL_LEARNING_RATE)) {
      return;
    }
    double guess = run.isRegression() ? RateChoice.OF_REGRESSION : RateChoice.CAUTIOUS;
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
    RateTrial.Rungs rungs =
        (copy, rung, steps) -> {
          double rate = guess * RateLadder.factor(rung);
          copy.choose(Flags.LOCAL_LEARNING_RATE, FallingRate.roundedText(rate));
          new RateChoice(copy).chooseSteps(StepSize.unfitted(copy), steps);
        };
    return guess * RateLadder.factor(new RateTrial(run, probe, rungs).search(0, 0));
  }
}
