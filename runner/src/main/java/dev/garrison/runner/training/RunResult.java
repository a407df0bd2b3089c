package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.privacy.PrivacyBounds;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.ScoreLines;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.runner.diagnostics.WorkersTable;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.outcome.Members;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.records.WorkerTotals;
import dev.garrison.runner.stored.PrivacyClaim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The result of a command that trains. {@link RunOutcome} has all that its run concluded.
 *
 * @param step updates made, including those before it was resumed
 * @param evaluation of the final parameters, or of the best ones with {@code --keep-best}
 * @param bestAccuracy best accuracy of all evaluations of this run; empty for a regression
 * @param text whether the model tells the next character of a text: its perplexity is then shown
 * @param stepsPerSecond without the first step
 * @param skipped number of steps at which no update was applied
 * @param dir the run's folder, if it has one
 * @param timing AggregaThor's timing report, as human-readable lines
 * @param workers the totals of every worker's proposals, by worker id
 * @param degradation why the run did not do its work; empty if it did
 */
public record RunResult(
    long step,
    Evaluation evaluation,
    OptionalDouble bestAccuracy,
    boolean text,
    double stepsPerSecond,
    long skipped,
    Optional<Path> dir,
    String timing,
    ImmutableList<WorkerTotals> workers,
    @Internal Optional<Degradation> degradation) {
  static final String NOT_JUDGED = "not judged: ";

  /** {@code top1-X-acc 0.9731}, or {@code test loss 0.1123} for a regression. */
  static String quality(Evaluation evaluation) {
    return evaluation.accuracy().isPresent()
        ? String.format(Locale.ROOT, "top1-X-acc %.4f", evaluation.accuracy().getAsDouble())
        : String.format(Locale.ROOT, "test loss %.4f", evaluation.loss());
  }

  /** {@code top1-X-acc=0.9731 loss=0.1123}, with a space before each. */
  static String scores(Evaluation evaluation) {
    String loss = String.format(Locale.ROOT, " loss=%.4f", evaluation.loss());
    return evaluation.accuracy().isPresent()
        ? String.format(
            Locale.ROOT, " top1-X-acc=%.4f%s", evaluation.accuracy().getAsDouble(), loss)
        : loss;
  }

  /**
   * A human-readable table of the workers with late, missing or malformed proposals; empty if there
   * are none.
   */
  public String faults() {
    return WorkersTable.of(workers);
  }

  /**
   * Why the run did not do its work, like {@code skipped} or {@code alone}; empty if it did. {@link
   * #report()} has the details.
   */
  public Optional<String> degraded() {
    return degradation.map(found -> found.kind().label());
  }

  /** What a program prints at the end of the run. */
  public String report() {
    return report(Map.of());
  }

  /** The same, with the main ones of the {@link Training#scores}. */
  public String report(Map<String, Double> scores) {
    return timing + faults() + pageLine(dir) + line(scores, degraded()) + "\n";
  }

  String report(Map<String, Double> scores, RunOutcome outcome) {
    return timing
        + faults()
        + outcome.findings().map(Suspects::influenceLines).orElse(List.of()).stream()
            .map(line -> "influence: " + Escape.oneLine(line) + "\n")
            .collect(Collectors.joining())
        + pageLine(dir, folder -> outcome.findings())
        + line(scores, outcome.degraded())
        + "\n";
  }

  /** The name and value of the attack's success in a format; empty if the scores have none. */
  static String success(Map<String, Double> scores, String format) {
    String name = EvaluationLine.ATTACK_SUCCESS;
    return scores.containsKey(name)
        ? String.format(Locale.ROOT, format, name, scores.get(name))
        : "";
  }

  /** The line that points to a run's page; empty if it has none. */
  static String pageLine(Optional<Path> dir) {
    return pageLine(dir, RunResult::findings);
  }

  private static String pageLine(Optional<Path> dir, Function<Path, Optional<Suspects>> findings) {
    return dir.map(folder -> folder.resolve(RunPage.FILE))
        .filter(Files::exists)
        .map(page ->
            dir.flatMap(findings).map(RunResult::findingLines).orElse("")
                + "report: "
                + page
                + "\n")
        .orElse("");
  }

  /** What accuses nobody gets its own topic, since scripts take "suspects:" for an alarm. */
  private static String findingLines(Suspects findings) {
    return Streams.concat(
            findings.exclusionLine().stream().map("excluded: "::concat),
            findings.notJudged().stream().map(NOT_JUDGED::concat),
            findings.absenceLines().stream().map("absent: "::concat),
            findings.lines().stream().map("suspects: "::concat))
        .map(line -> Escape.oneLine(line) + "\n")
        .collect(Collectors.joining());
  }

  /** The result line for scripts, without the further scores that the console adds. */
  public String line() {
    return line(Map.of(), degraded());
  }

  private String line(Map<String, Double> further, Optional<String> degraded) {
    StringBuilder line = new StringBuilder("result: step=" + step);
    line.append(scores(evaluation)).append(success(further, " %s=%.4f"));
    if (text) {
      line.append(String.format(Locale.ROOT, " perplexity=%.3f", Math.exp(evaluation.loss())));
    }
    line.append(" steps-per-s=").append(TimingReport.formatRate(stepsPerSecond));
    if (skipped > 0) {
      line.append(" skipped=").append(skipped);
    }
    if (further.containsKey(EvaluationLine.BEST_STEP)) {
      line.append(" best-step=").append(further.get(EvaluationLine.BEST_STEP).longValue());
    }
    line.append(ScoreLines.pairs(further));
    if (further.containsKey(PrivacyClaim.KEY)) {
      line.append(" " + PrivacyClaim.KEY + "=")
          .append(PrivacyBounds.text(further.get(PrivacyClaim.KEY)));
    }
    if (further.containsKey(Members.KEY)) {
      line.append(memberPairs(further));
    }
    if (further.containsKey(RunOutcome.UNUSED_SHARE)) {
      line.append(
          String.format(
              Locale.ROOT,
              " %s=%.4f",
              RunOutcome.UNUSED_SHARE,
              further.get(RunOutcome.UNUSED_SHARE)));
    }
    degraded.ifPresent(kind -> line.append(" " + Degradation.KEY + "=" + kind));
    dir.ifPresent(folder -> line.append(" dir=").append(folder));
    return line.toString();
  }

  private static String memberPairs(Map<String, Double> further) {
    StringBuilder pairs = new StringBuilder();
    for (String key : List.of(Metric.LOSS.worstSiteKey(), Members.WORST_TRAINING_LOSS)) {
      if (further.containsKey(key)) {
        pairs.append(" " + key + "=" + Metric.LOSS.format(further.get(key)));
      }
    }
    for (String key : List.of(Members.KEY, Members.ROWS)) {
      if (further.containsKey(key)) {
        pairs.append(" " + key + "=" + further.get(key).longValue());
      }
    }
    return pairs.toString();
  }

  private static Optional<Suspects> findings(Path dir) {
    return UncheckedIo.get(() -> RunOutcome.read(dir).findings());
  }
}
