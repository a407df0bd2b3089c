package dev.garrison.tools.sweep.results;

import com.google.common.collect.Maps;
import dev.garrison.core.UserException;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.runner.records.StepMetrics;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * A number for each run of a cell.
 *
 * @param share whether it lies in [0, 1]
 * @param sign 1 if more is better, else -1
 */
record Score(
    String title, boolean share, int sign, Function<Cell, ToDoubleFunction<FinishedRun>> measure) {
  static final String NAMES =
      "last, best, validated, validation, nodes, attack-success, loss, train-loss, taken, step-ms, rule-ms, steps-to:0.9 or mb-to:0.9";
  private static final String TEST = EvaluationLine.ACCURACY;
  private static final String HELD_OUT = EvaluationLine.VALIDATION + TEST;

  static Score named(String name) {
    if (name.matches("(steps|mb)-to:(1|0?\\.\\d+)")) {
      double goal = Double.parseDouble(name.substring(name.indexOf(':') + 1));
      return name.startsWith("steps")
          ? cost("Steps to a test accuracy of " + goal, run -> run.stepsTo(goal))
          : cost(
              "MB of proposals to a test accuracy of " + goal, run -> run.sent(run.stepsTo(goal)));
    }
    return switch (name) {
      case "last" -> accuracy("Final test accuracy", TEST, cell -> Long.MAX_VALUE);
      case "best" ->
          accuracy("Test accuracy at its own best step", TEST, cell -> cell.bestStep(TEST));
      case "validated" ->
          accuracy(
              "Test accuracy at the validation's best step", TEST, cell -> cell.bestStep(HELD_OUT));
      case "validation" ->
          accuracy("Best validation accuracy", HELD_OUT, cell -> cell.bestStep(HELD_OUT));
      case "nodes" ->
          new Score(
              "Mean final test accuracy of the nodes' own models",
              true,
              1,
              cell -> FinishedRun::nodes);
      case EvaluationLine.ATTACK_SUCCESS ->
          new Score(
              "Final attack success",
              true,
              -1,
              cell -> run -> run.result().scores().getOrDefault(name, Double.NaN));
      case "loss" -> cost("Final test loss", run -> run.at(Long.MAX_VALUE, EvaluationLine.LOSS));
      case "train-loss" ->
          cost(
              "Minimum training loss",
              run ->
                  run.ofSteps(StepMetrics::meanHonestLoss)
                      .filter(Double::isFinite)
                      .min()
                      .orElse(Double.NaN));
      case "taken" ->
          new Score(
              "Share of the steps that kept a Byzantine row", true, -1, cell -> FinishedRun::taken);
      case "step-ms" ->
          cost(
              "Median ms of a step, without the attack",
              run -> run.median(row -> row.computeMs() + row.aggregateMs() + row.applyMs()));
      case "rule-ms" ->
          cost("Median ms of the defence", run -> run.median(StepMetrics::aggregateMs));
      default -> throw UserException.expected("metric", NAMES, name);
    };
  }

  private static Score accuracy(String title, String metric, ToLongFunction<Cell> when) {
    return new Score(
        title,
        true,
        1,
        cell -> {
          long step = when.applyAsLong(cell);
          return run -> run.at(step, metric);
        });
  }

  private static Score cost(String title, ToDoubleFunction<FinishedRun> measure) {
    return new Score(title, false, -1, cell -> measure);
  }

  /** By seed. */
  SortedMap<Long, Double> of(Cell cell) {
    return new TreeMap<>(Maps.transformValues(cell.runs(), measure.apply(cell)::applyAsDouble));
  }
}
