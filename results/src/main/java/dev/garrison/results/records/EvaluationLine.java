package dev.garrison.results.records;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.WithheldLoss;
import dev.garrison.experiments.Evaluation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * One line of an evaluation file: wall time in seconds, step and {@code name:value} pairs,
 * separated by tabs.
 *
 * @param wallTime seconds since 1970
 * @param step updates made so far
 * @param metrics values by name, in the order of the line
 */
public record EvaluationLine(double wallTime, long step, ImmutableMap<String, Double> metrics) {
  /** Share of test examples whose largest output is the right class. */
  public static final String ACCURACY = "top1-X-acc";

  /** Mean loss on the test examples. */
  public static final String LOSS = "loss";

  /** Share of the test examples that a targeted attack aims at, for which it gets its target. */
  public static final String ATTACK_SUCCESS = "attack-success";

  /** Among the final scores of a red team's run: the share of the liars' rows that was excluded. */
  public static final String REJECTED_LIARS = "rejected-liars";

  /** The same share of the honest workers' rows. */
  public static final String REJECTED_HONEST = "rejected-honest";

  /** Begins the names of the same metrics on the examples that the partition holdout keeps back. */
  public static final String VALIDATION = "validation-";

  /** With {@code --keep-best}, in a run's last line: the step of the model that the line scores. */
  public static final String BEST_STEP = "best-step";

  private static final Splitter TABS = Splitter.on('\t');

  /** Refuses names that would break the format. */
  public EvaluationLine {
    for (String name : metrics.keySet()) {
      if (name.isEmpty() || name.chars().anyMatch(c -> c == ':' || c < ' ')) {
        throw new IllegalArgumentException(
            "evaluation: a metric's name has no colons and control characters, got \""
                + name
                + "\"");
      }
    }
  }

  /**
   * The line of an evaluation: the accuracy if there is one, and the loss unless sites withhold it.
   */
  public static EvaluationLine of(double wallTime, long step, Evaluation evaluation) {
    ImmutableMap.Builder<String, Double> metrics = ImmutableMap.builder();
    evaluation.accuracy().ifPresent(accuracy -> metrics.put(ACCURACY, accuracy));
    if (!WithheldLoss.is(evaluation.loss())) {
      metrics.put(LOSS, evaluation.loss());
    }
    return new EvaluationLine(wallTime, step, metrics.buildOrThrow());
  }

  /** The evaluation that the line records; empty if it has no loss. */
  public Optional<Evaluation> evaluation() {
    OptionalDouble accuracy =
        metrics.containsKey(ACCURACY)
            ? OptionalDouble.of(metrics.get(ACCURACY))
            : OptionalDouble.empty();
    return Optional.ofNullable(metrics.get(LOSS)).map(loss -> new Evaluation(loss, accuracy));
  }

  /** Parses a line; empty if it is incomplete or has another format. */
  static Optional<EvaluationLine> parse(String text) {
    List<String> fields = TABS.splitToList(text);
    if (fields.size() < 2) {
      return Optional.empty();
    }
    try {
      ImmutableMap.Builder<String, Double> metrics = ImmutableMap.builder();
      for (String field : fields.subList(2, fields.size())) {
        int colon = field.indexOf(':');
        if (colon < 1) {
          return Optional.empty();
        }
        metrics.put(field.substring(0, colon), Double.valueOf(field.substring(colon + 1)));
      }
      return Optional.of(
          new EvaluationLine(
              Double.parseDouble(fields.get(0)),
              Long.parseLong(fields.get(1)),
              metrics.buildOrThrow()));
    } catch (IllegalArgumentException e) {
      // Not a number, or a duplicate name.
      return Optional.empty();
    }
  }

  /** The line without its line break. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    text.append(LineFiles.thousandths(wallTime)).append('\t').append(step);
    metrics.forEach((name, value) -> text.append('\t').append(name).append(':').append(value));
    return text.toString();
  }

  /** This line, and metrics of other names. */
  public EvaluationLine with(Map<String, Double> more) {
    return new EvaluationLine(
        wallTime,
        step,
        ImmutableMap.<String, Double>builder().putAll(metrics).putAll(more).buildOrThrow());
  }
}
