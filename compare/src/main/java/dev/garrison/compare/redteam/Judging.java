package dev.garrison.compare.redteam;

import dev.garrison.compare.assessment.Criterion;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * How a command line has its runs judged. None of it changes a run, so finished ones are reused.
 *
 * @param metric empty for the data's usual score
 * @param require the worst final score that passes
 * @param control whether the controls run too
 */
record Judging(Optional<Criterion> metric, OptionalDouble require, boolean control) {

  static Judging of(OptionValues options) {
    Optional<Criterion> metric = RedTeamOptions.METRIC.find(options);
    double require = RedTeamOptions.REQUIRE.find(options).orElse(0.0);
    Criterion score = metric.orElse(Criterion.ACCURACY);
    double least = score.isShare() || score.sign() < 0 ? 0 : -Double.MAX_VALUE;
    double most = score.sign() > 0 ? 1 : Double.MAX_VALUE;
    if (score.isOwn() ? !Double.isFinite(require) : !(require >= least && require <= most)) {
      throw outOfRange(metric, RedTeamOptions.REQUIRE.text(options));
    }
    return new Judging(
        metric,
        RedTeamOptions.REQUIRE.isGiven(options)
            ? OptionalDouble.of(require)
            : OptionalDouble.empty(),
        !RedTeamOptions.NO_CONTROL.isGiven(options));
  }

  private static UserException outOfRange(Optional<Criterion> metric, String given) {
    if (metric.isEmpty()) {
      return RedTeamOptions.REQUIRE
          .expected("an accuracy in [0, 1]", given)
          .withRemedy("--metric names another score");
    }
    Criterion score = metric.get();
    String range = score.isShare() ? "in [0, 1]" : score.sign() > 0 ? "<= 1" : ">= 0";
    return RedTeamOptions.REQUIRE.expected(
        "a value of %s %s".formatted(score, score.isOwn() ? "that is finite" : range), given);
  }

  /** The score to judge by. A bound that was meant for an accuracy must not pass as an error's. */
  Criterion metric(Criterion usual) {
    if (metric.isEmpty() && require.isPresent() && !usual.equals(Criterion.ACCURACY)) {
      throw RedTeamOptions.REQUIRE.refusal(
          "a regression has no accuracy; say which score it bounds, like --metric " + usual);
    }
    return metric.orElse(usual);
  }
}
