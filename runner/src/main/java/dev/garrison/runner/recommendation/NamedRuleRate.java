package dev.garrison.runner.recommendation;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PeerAlgorithmOption;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the learning rate of a run that names its rule, or that has peers. The rest of its
 * defence stays as it is named, and the rate is constant, as a given number is.
 */
final class NamedRuleRate {
  /** The rung of a tenth of the guess, where the search starts for weights that fit already. */
  private static final int FITTED_RUNG = -2;

  /** The options that only some rules take. */
  private static final Set<String> OF_THE_RULE =
      Flags.names(
          Flags.AGGREGATOR,
          Flags.TRUSTED_WORKERS,
          Flags.TRUSTED_EXAMPLES,
          Flags.EXCLUDE_AFTER,
          Flags.WEIGHTS,
          Flags.WEIGHT_CAP);

  /** The options that mean something else at a server. */
  private static final Set<String> OF_PEERS =
      Flags.names(Flags.TRAINER, Flags.PRE_AGGREGATORS, Flags.CODEC);

  private NamedRuleRate() {}

  static void make(Choices run) {
    double guess = new RateChoice(run).constantGuess();
    double rate = measured(run, guess).orElseGet(() -> assumed(run, guess));
    run.choose(Flags.LEARNING_RATE, FallingRate.roundedText(rate));
  }

  private static double assumed(Choices run, double guess) {
    if (!run.isPrivate()) {
      run.notes.add(
          "no trial can be made here, so the rate is a guess that suits scaled data; give a higher --lr if the model learns slowly, and a lower one if the loss rises");
    }
    return guess * StepSize.unfitted(run).rate();
  }

  private static Optional<Double> measured(Choices run, double guess) {
    if (run.isPrivate() || run.config.isEnsemble() || PeerDefaults.mayHoldOwnData(run.config)) {
      return Optional.empty();
    }
    Choices tried = new Choices(run.registry, triedRun(run), run.kind, run::experiment);
    RateTrial.Rungs rungs =
        (copy, rung, steps) ->
            copy.choose(
                Flags.LEARNING_RATE, FallingRate.roundedText(guess * RateLadder.factor(rung)));
    Optional<Double> rung =
        GradientProbe.with(
            tried, run.config, probe -> new RateTrial(tried, probe, rungs).search(0, FITTED_RUNG));
    run.notes.addAll(tried.notes);
    return rung.map(best -> guess * RateLadder.factor(best));
  }

  /** Returns the run whose trials decide. A bundled rule at a server stands in for peers. */
  private static RunConfig triedRun(Choices run) {
    if (!PeerAlgorithmOption.appliesTo(run.config.trainer())) {
      return run.config;
    }
    int f = run.config.rounds().declared();
    String standIn = f > 0 && 2L * f < run.config.rounds().participants() ? "median" : "average";
    OptionValues options =
        RunOptions.repeatable(RunOptions.anew(run.given))
            .without(RunOptions.ELSEWHERE)
            .without(OF_PEERS)
            .without(run.config.abilities().idleArguments(run.given));
    return RunConfig.of(options.without(OF_THE_RULE).with(Flags.AGGREGATOR.name(), standIn));
  }
}
