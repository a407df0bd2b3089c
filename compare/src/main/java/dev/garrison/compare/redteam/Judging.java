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
  static final String NO_CONTROL = "no-control";
  private static final String REQUIRE = "require";

  static Judging of(OptionValues options) {
    Optional<Criterion> metric = Criterion.given(options);
    double require = options.real(REQUIRE, 0);
    Criterion score = metric.orElse(Criterion.ACCURACY);
    double least = score.isShare() || score.sign() < 0 ? 0 : -Double.MAX_VALUE;
    double most = score.sign() > 0 ? 1 : Double.MAX_VALUE;
    if (score.isOwn() ? !Double.isFinite(require) : !(require >= least && require <= most)) {
      String given = options.text(REQUIRE).orElseThrow();
      throw metric.isEmpty()
          ? UserException.expected(REQUIRE, "an accuracy in [0, 1]", given)
              .withRemedy("--metric names another score")
          : UserException.expected(
              REQUIRE,
              "a value of %s %s"
                  .formatted(
                      score,
                      score.isOwn()
                          ? "that is finite"
                          : score.isShare() ? "in [0, 1]" : score.sign() > 0 ? "<= 1" : ">= 0"),
              given);
    }
    return new Judging(
        metric,
        options.has(REQUIRE) ? OptionalDouble.of(require) : OptionalDouble.empty(),
        !options.has(NO_CONTROL));
  }

  /** The score to judge by. A bound that was meant for an accuracy must not pass as an error's. */
  Criterion metric(Criterion usual) {
    if (metric.isEmpty() && require.isPresent() && !usual.equals(Criterion.ACCURACY)) {
      throw UserException.option(
          REQUIRE,
          "a regression has no accuracy; say which score it bounds, like --metric " + usual);
    }
    return metric.orElse(usual);
  }
}
