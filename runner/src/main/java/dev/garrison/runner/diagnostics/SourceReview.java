package dev.garrison.runner.diagnostics;

import com.google.common.collect.Streams;
import dev.garrison.core.UserException;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.sources.Diagnosis;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.data.sources.SourceFinding;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.sources.SourceInput;
import dev.garrison.runner.sources.SourceReport;
import dev.garrison.runner.sources.TypedCommand;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trials.PooledTraining;
import dev.garrison.runner.trials.TrialOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/**
 * Gathers a run's {@link SourceReport}. Not thread-safe.
 *
 * <p>A source with 10 held-out rows and twice the median source's RMSE is not consistent. It
 * differs if the excess is 3 standard errors, and is otherwise not judged. An error rate needs both
 * margins.
 */
public final class SourceReview {
  /** A loss of so much accuracy, or five times that share of the RMSE, is worth a warning. */
  private static final double MAX_COST = 0.03;

  private final TrainerParts parts;
  private final SourceProtection protection;
  private final SourceAudit audit;
  private final Metric metric;
  private List<Scores> pooled = List.of();

  /** The column of the sources, if it is an input of the control but not of the run. */
  private Optional<String> addedInput = Optional.empty();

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
        .flatMap(train -> unsuspected(SourceAudit.of(train), experiment.test()));
  }

  private static Optional<Dataset> unsuspected(SourceAudit audit, Dataset test) {
    int[] rows = audit.unsuspected(test);
    boolean mixed = rows.length > 0 && rows.length < test.size();
    return mixed ? Optional.of(test.subset(rows)) : Optional.empty();
  }

  /** Returns whether the model takes the source as an input. */
  public boolean isInput() {
    return SourceInput.columnOf(parts.experiment().train()).isPresent();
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
    try {
      pooled = Quietly.get(() -> scoreControl(card.step(), newTrainer));
    } catch (DivergedException | UserException e) {
      parts.notes().put("pooled training", "it has no score: " + e.getMessage());
    }
    Streams.findLast(scores(card).stream()).filter(this::isCostly).ifPresent(this::warnOfCost);
  }

  private List<Scores> scoreControl(long steps, Function<TrainerParts, Trainer> newTrainer) {
    Experiment control = PooledTraining.control(parts);
    if (!isInput()) {
      addedInput = SourceInput.columnOf(control.train());
    }
    List<Dataset> tests =
        Stream.concat(Stream.of(control.test()), unsuspected(audit, control.test()).stream())
            .toList();
    return TrialOptions.controlOf(parts.config(), steps).scores(parts, control, tests, newTrainer);
  }

  private void warnOfCost(SourceReport.Score score) {
    String line =
        "plain pooled training scores clearly better, %s against %s; what only a few sources know is outvoted, so if you trust them all, leave --source out, or give --partition unsuspected%s"
            .formatted(
                metric.format(score.pooled()),
                metric.format(score.model()),
                addedInput
                    .map(column -> " and " + ReaderArgument.of("category", column))
                    .orElse(""));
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
        .mapToObj(k ->
            new SourceReport.Score(
                k == 0 ? SourceReport.Score.ALL : SourceReport.Score.UNSUSPECTED,
                own.get(k).examples(),
                value(own, k),
                value(pooled, k)))
        .toList();
  }

  private Double value(List<Scores> scores, int position) {
    double value =
        position < scores.size()
            ? scores.get(position).value(metric).orElse(Double.NaN)
            : Double.NaN;
    return Double.isFinite(value) ? value : null;
  }

  public SourceReport report(Scorecard card) {
    List<SourceFinding> findings = audit.findings();
    List<SourceReport.Entry> ranking = rank(findings);
    Optional<Double> median = SourceReport.medianError(ranking);
    if (median.isPresent()) {
      ranking = rank(findings.stream().map(found -> withError(found, median.get())).toList());
    }
    return new SourceReport(
        protection.tolerated(),
        protection.statement(),
        ranking.stream().filter(SourceReport.Entry::faulty).map(SourceReport.Entry::name).toList(),
        metric.label(),
        scores(card),
        median.map(error -> metric == Metric.RMSE ? error : 1 - error).orElse(null),
        command().orElse(null),
        ranking);
  }

  private List<SourceReport.Entry> rank(List<SourceFinding> findings) {
    return IntStream.range(0, findings.size())
        .boxed()
        .sorted(Comparator.comparing(findings::get, SourceFinding.RANKING))
        .map(source ->
            SourceReport.Entry.of(
                findings.get(source),
                protection.workerOf(source),
                Optional.ofNullable(errors.get(findings.get(source).name()))))
        .toList();
  }

  /**
   * Agreement hardly changes with a low yield or an outage, so it clears no source with large
   * errors.
   */
  private SourceFinding withError(SourceFinding found, double median) {
    SourceReport.HeldOut own = errors.get(found.name());
    if (found.diagnosis() != Diagnosis.CONSISTENT || own == null || !own.isFarAbove(median)) {
      return found;
    }
    boolean clear = own.isClearlyAbove(median);
    // Twice as many wrong classes are often just one or two more
    if (!clear && metric == Metric.ACCURACY) {
      return found;
    }
    return found.revised(
        clear ? Diagnosis.DIFFERS : Diagnosis.NOT_JUDGED,
        "its held-out %s is %s, and the median source's %s%s; %s"
            .formatted(
                metric == Metric.ACCURACY ? "error rate" : metric.label(),
                metric.format(own.error()),
                metric.format(median),
                clear ? "" : ", though a few rows could explain that",
                found.evidence()));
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
                TypedCommand.of(parts.config()))
            .excluding(audit.suspects(), remaining));
  }
}
