package dev.garrison.runner.diagnostics;

import com.google.common.collect.Streams;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.internal.sources.SourceAudit;
import dev.garrison.experiments.internal.sources.SourceFinding;
import dev.garrison.runner.internal.scores.Metric;
import dev.garrison.runner.internal.scores.Scorecard;
import dev.garrison.runner.internal.scores.Scores;
import dev.garrison.runner.internal.sources.SourceReport;
import dev.garrison.runner.internal.sources.TypedCommand;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/** Gathers a run's {@link SourceReport}. Not thread-safe. */
@Internal
public final class SourceReview {
  /** A loss of so much accuracy, or five times that share of the RMSE, is worth a warning. */
  private static final double MAX_COST = 0.03;

  private final TrainerParts parts;
  private final SourceProtection protection;
  private final SourceAudit audit;
  private final Metric metric;
  private List<Scores> pooled = List.of();
  private Map<String, SourceReport.HeldOut> errors = Map.of();

  private SourceReview(TrainerParts parts, Trainer trainer) {
    this.parts = parts;
    protection = new SourceProtection(parts, trainer.assignments());
    audit = SourceAudit.of(parts.experiment().train());
    metric = parts.experiment().train().shape().isClassification() ? Metric.ACCURACY : Metric.RMSE;
  }

  /** Returns empty if the rows have no sources. */
  public static Optional<SourceReview> of(TrainerParts parts, Trainer trainer) {
    return Optional.of(parts.experiment().train())
        .filter(SourceAudit::appliesTo)
        .map(train -> new SourceReview(parts, trainer));
  }

  /** Returns the test rows without those of suspected sources, if there are rows of both kinds. */
  public static Optional<Dataset> unsuspectedTest(Experiment experiment) {
    return Optional.of(experiment.train())
        .filter(SourceAudit::appliesTo)
        .map(train -> SourceAudit.of(train).unsuspected(experiment.test()))
        .filter(rows -> rows.length > 0 && rows.length < experiment.test().size())
        .map(rows -> experiment.test().subset(rows));
  }

  /** Returns what is known against the run before it trains. */
  public Optional<String> warning() {
    return protection.warning();
  }

  /** Measures the error of the delivered model at each source. A later call replaces the result. */
  public void score(Parameters model, Optional<Dataset> validation) {
    errors = SourceErrors.of(parts, model, validation);
  }

  /**
   * Trains the control for a final model with these scores.
   *
   * @param newTrainer opens a trainer with its initial weights
   */
  public void compare(Scorecard card, Function<TrainerParts, Trainer> newTrainer) {
    Experiment experiment = parts.experiment();
    if (experiment.train().access() == ExampleAccess.STREAMED) {
      // The control needs all rows in this process
      return;
    }
    pooled =
        PooledControl.scores(
            parts,
            card.step(),
            Stream.concat(Stream.of(experiment.test()), unsuspectedTest(experiment).stream())
                .toList(),
            newTrainer);
    Streams.findLast(scores(card).stream()).filter(this::isCostly).ifPresent(this::warnOfCost);
  }

  private void warnOfCost(SourceReport.Score score) {
    String line =
        "plain pooled training scores clearly better, %s against %s; what only a few sources know is outvoted, so if you trust them all, give --partition unsuspected or leave --source out"
            .formatted(metric.format(score.pooled()), metric.format(score.model()));
    LogManager.getLogger().warn(line);
    parts.notes().warnUntilResume(line);
  }

  /** Allows for chance among few test rows. */
  private boolean isCostly(SourceReport.Score score) {
    if (score.model() == null
        || score.pooled() == null
        || !parts.config().population().faulty().isEmpty()) {
      return false;
    }
    double limit = Math.max(MAX_COST, 0.5 / Math.sqrt((double) score.rows()));
    return metric == Metric.ACCURACY
        ? score.pooled() - score.model() > limit
        : score.model() > (1 + 5 * limit) * score.pooled();
  }

  private List<SourceReport.Score> scores(Scorecard card) {
    List<Scores> own = Stream.concat(card.test().stream(), card.unsuspected().stream()).toList();
    return IntStream.range(0, own.size())
        .mapToObj(
            k ->
                new SourceReport.Score(
                    k == 0 ? SourceReport.Score.ALL : SourceReport.Score.UNSUSPECTED,
                    own.get(k).examples(),
                    value(own, k),
                    value(pooled, k)))
        .toList();
  }

  private Double value(List<Scores> scores, int position) {
    return scores.stream()
        .skip(position)
        .limit(1)
        .flatMapToDouble(all -> all.value(metric).stream())
        .filter(Double::isFinite)
        .boxed()
        .findFirst()
        .orElse(null);
  }

  public SourceReport report(Scorecard card) {
    List<SourceFinding> findings = audit.findings();
    List<SourceReport.Entry> ranking =
        IntStream.range(0, findings.size())
            .boxed()
            .sorted(Comparator.comparing(findings::get, SourceFinding.RANKING))
            .map(
                source ->
                    SourceReport.Entry.of(
                        findings.get(source),
                        protection.workerOf(source),
                        Optional.ofNullable(errors.get(findings.get(source).name()))))
            .toList();
    return new SourceReport(
        protection.tolerated(),
        protection.statement(),
        ranking.stream().filter(SourceReport.Entry::faulty).map(SourceReport.Entry::name).toList(),
        metric.label(),
        scores(card),
        SourceReport.medianError(ranking)
            .map(error -> metric == Metric.RMSE ? error : 1 - error)
            .orElse(null),
        command().orElse(null),
        ranking);
  }

  private Optional<String> command() {
    if (audit.suspects().isEmpty()
        || !parts.config().experiment().args().containsKey(Flags.SOURCE.name())) {
      return Optional.empty();
    }
    int remaining =
        (int)
            audit.findings().stream()
                .filter(source -> !source.isFaulty() && source.rows() > 0)
                .count();
    return Optional.of(
        Objects.requireNonNullElse(
                parts.registry().provided().values().getInstance(TypedCommand.class),
                new TypedCommand(List.of(), parts.config().options()))
            .excluding(audit.suspects(), remaining));
  }
}
