package dev.garrison.compare.sweep.results;

import com.google.common.collect.Maps;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.core.UserException;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.NoteSummary;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.results.votes.VoteScores;
import dev.garrison.runner.stored.PrivacyClaim;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number for each run of a cell.
 *
 * @param share whether it lies in [0, 1]
 * @param sign 1 if more is better, -1 if less is, 0 if that is unknown
 * @param metric the model's score that it shows, if it is one
 * @param validation whether that is taken on the validation examples
 * @param note the plugin's note that it shows, if it is one
 * @param curve the same score over the steps; empty if it sums up a whole run
 */
record Score(
    String title,
    boolean share,
    int sign,
    Function<Cell, ToDoubleFunction<FinishedRun>> measure,
    Optional<Criterion> metric,
    boolean validation,
    Optional<NoteMetric> note,
    Optional<ScoreCurve> curve) {
  static final String NAMES =
      "last, best, validated, validation, nodes, attack-success, attack-ceiling, epsilon, train-loss, taken, step-ms, rule-ms, steps-to:0.9, seconds-to:0.9, mb-to:0.9, note:NAME, another name in the file eval; or a score, alone or after best:, validated: or validation:, namely "
          + Criterion.NAMES;
  private static final Pattern AT_STEP =
      Pattern.compile("(last|best|validated|validation)(?::(.+))?");

  Score(
      String title,
      boolean share,
      int sign,
      Function<Cell, ToDoubleFunction<FinishedRun>> measure) {
    this(title, share, sign, measure, Optional.empty(), false, Optional.empty(), Optional.empty());
  }

  private Score with(ScoreCurve overSteps) {
    return new Score(title, share, sign, measure, metric, validation, note, Optional.of(overSteps));
  }

  /** Returns whether it is neither a share nor a model's loss, error or R². */
  boolean hasAnyValues() {
    return !share && metric.map(Criterion::isOwn).orElse(true);
  }

  /**
   * Returns a further score that some run's evaluations have, such as a user's own. {@code max:} or
   * {@code min:} before its name gives it a direction.
   */
  static Optional<Score> recorded(String name, List<Cell> cells) {
    String key = name.replaceFirst("^(max|min):", "");
    if (find(name).isPresent() || cells.stream().noneMatch(cell -> cell.has(key))) {
      return Optional.empty();
    }
    if (name.equals(EvaluationLine.REJECTED_LIARS)) {
      return Optional.of(rejected("Rejected liars", 1, key));
    }
    if (name.equals(EvaluationLine.REJECTED_HONEST)) {
      return Optional.of(rejected("Rejected honest workers", -1, key));
    }
    int sign = name.equals(key) ? 0 : name.startsWith("max") ? 1 : -1;
    return Optional.of(
        new Score("Final " + key, false, sign, cell -> run -> run.at(Long.MAX_VALUE, key))
            .with(ScoreCurve.ofEvaluations(key, key)));
  }

  private static Score rejected(String title, int sign, String key) {
    return new Score(
        title, true, sign, cell -> run -> run.result().scores().getOrDefault(key, Double.NaN));
  }

  static Score named(String name) {
    return find(name).orElseThrow(() -> UserException.expected("metric", NAMES, name));
  }

  private static Optional<Score> find(String name) {
    if (name.startsWith(NoteSummary.PREFIX)) {
      return Optional.of(NoteMetric.parse(name).score());
    }
    if (name.matches("(steps|seconds|mb)-to:(1|0?\\.\\d+)")) {
      double goal = Double.parseDouble(name.substring(name.indexOf(':') + 1));
      String toGoal = " to a test accuracy of " + goal;
      return Optional.of(
          switch (name.substring(0, name.indexOf('-'))) {
            case "steps" -> cost("Steps" + toGoal, run -> run.stepsTo(goal));
            case "seconds" -> cost("Seconds" + toGoal, run -> run.secondsUntil(run.stepsTo(goal)));
            default -> cost("MB of proposals" + toGoal, run -> run.sent(run.stepsTo(goal)));
          });
    }
    Matcher timed = AT_STEP.matcher(name);
    Optional<Score> ofModel =
        timed.matches()
            ? Criterion.find(Objects.toString(timed.group(2), Criterion.ACCURACY.label()))
                .map(metric -> at(timed.group(1), metric))
            : Criterion.find(name).map(metric -> at("last", metric));
    if (ofModel.isPresent()) {
      return ofModel;
    }
    return Optional.ofNullable(
        switch (name) {
          case "nodes" ->
              new Score(
                  "Mean final test accuracy of the nodes' own models",
                  true,
                  1,
                  cell -> FinishedRun::nodes);
          case EvaluationLine.ATTACK_SUCCESS, VoteScores.CEILING ->
              new Score(
                      "Final " + name.replace('-', ' '),
                      true,
                      -1,
                      cell ->
                          run ->
                              run.isIdle()
                                  ? Double.NaN
                                  : run.result().scores().getOrDefault(name, Double.NaN))
                  .with(
                      ScoreCurve.ofEvaluations(name.replace("attack-", "Attack "), name)
                          .whereAttacked());
          case PrivacyClaim.KEY ->
              cost("Simulated epsilon", run -> run.result().scores().getOrDefault(name, Double.NaN))
                  .with(ScoreCurve.ofEvaluations("Simulated epsilon", name));
          case "train-loss" ->
              cost(
                      "Minimum training loss",
                      run ->
                          run.ofSteps(StepMetrics::meanHonestLoss)
                              .filter(Double::isFinite)
                              .min()
                              .orElse(Double.NaN))
                  // A step's loss belongs to the parameters from before it
                  .with(
                      ScoreCurve.ofSteps(
                          "Training loss", run -> run.points(StepMetrics::meanHonestLoss, -1)));
          case "taken" ->
              new Score(
                  "Share of the steps that kept a Byzantine row",
                  true,
                  -1,
                  cell -> FinishedRun::taken);
          case "step-ms" ->
              cost(
                      "Median ms of a step, without the attack",
                      run -> run.median(FinishedRun::stepMs))
                  .with(
                      ScoreCurve.ofSteps(
                          "Time of a step (ms)", run -> run.points(FinishedRun::stepMs, 0)));
          case "rule-ms" ->
              cost("Median ms of the defence", run -> run.median(StepMetrics::aggregateMs))
                  .with(
                      ScoreCurve.ofSteps(
                          "Time of the defence (ms)",
                          run -> run.points(StepMetrics::aggregateMs, 0)));
          default -> null;
        });
  }

  private static Score at(String when, Criterion metric) {
    String title =
        switch (when) {
          case "last" -> "Final test " + metric;
          case "best" -> "Test " + metric + " at its own best step";
          case "validated" -> "Test " + metric + " at the validation's best step";
          default -> "Best validation " + metric;
        };
    String heldOut = EvaluationLine.VALIDATION + metric.key();
    boolean validation = when.equals("validation");
    return new Score(
        title,
        metric.isShare(),
        metric.sign(),
        cell -> {
          long step =
              when.equals("last")
                  ? Long.MAX_VALUE
                  : cell.bestStep(when.equals("best") ? metric.key() : heldOut);
          return run -> run.at(step, validation ? heldOut : metric.key());
        },
        Optional.of(metric),
        validation,
        Optional.empty(),
        Optional.of(
            validation
                ? ScoreCurve.ofEvaluations("Validation " + metric, heldOut)
                : ScoreCurve.ofEvaluations("Test " + metric, metric.key())));
  }

  /** The constant answer's mean score; NaN if the runs have not recorded it. */
  double constant(Cell cell) {
    return metric.map(one -> cell.models(validation).constant(one)).orElse(Double.NaN);
  }

  private static Score cost(String title, ToDoubleFunction<FinishedRun> measure) {
    return new Score(title, false, -1, cell -> measure);
  }

  /** By seed. */
  SortedMap<Long, Double> of(Cell cell) {
    return new TreeMap<>(Maps.transformValues(cell.counted(), measure.apply(cell)::applyAsDouble));
  }
}
