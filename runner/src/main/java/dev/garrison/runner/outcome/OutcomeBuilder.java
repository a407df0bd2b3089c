package dev.garrison.runner.outcome;

import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.RunCurves;
import dev.garrison.results.scores.ClassScores;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.runner.defence.SkippedSteps;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.sources.SourceReport;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Builds every {@link RunOutcome}: from what a folder records, and what the run itself knows
 * better. One thread.
 */
public final class OutcomeBuilder {
  private final Optional<Path> dir;
  final Identity identity;
  final Map<String, String> notes = new LinkedHashMap<>();
  final List<String> problems = new ArrayList<>();
  long step;
  long skipped;
  boolean ended = true;
  private double unusedShare;
  private Optional<Members> members = Optional.empty();
  OptionalLong scoredStep = OptionalLong.empty();
  Map<String, Double> scores = Map.of();
  Scorecard card = Scorecard.empty(-1);
  AttackNotes attack = AttackNotes.NONE;
  Optional<SourceReport> sources = Optional.empty();
  private Map<Integer, String> holdings = Map.of();
  private Map<Integer, String> nodes = Map.of();
  Optional<Degradation> degradation = Optional.empty();

  /**
   * Begins the outcome of a run that has ended at a step.
   *
   * @param skipped its steps without an update; a folder's records take precedence
   */
  public OutcomeBuilder(Identity identity, Optional<Path> dir, long step, long skipped)
      throws IOException {
    this.identity = identity;
    this.dir = dir;
    this.step = step;
    this.skipped = dir.isPresent() ? count(dir.get(), step).skipped : skipped;
  }

  private OutcomeBuilder(Identity identity, Path dir, Steps steps) {
    this.identity = identity;
    this.dir = Optional.of(dir);
    this.step = steps.last;
    this.skipped = steps.skipped;
  }

  private static final class Steps {
    long last;
    long skipped;
  }

  private static Steps count(Path dir, long until) throws IOException {
    Steps steps = new Steps();
    Path file = dir.resolve("metrics.csv");
    if (Files.exists(file)) {
      MetricsFile.read(
          file,
          row -> {
            steps.last = row.step();
            steps.skipped += row.skipped() && row.step() <= until ? 1 : 0;
          });
    }
    return steps;
  }

  static OutcomeBuilder stored(Path dir, SavedRun run) throws IOException {
    OutcomeBuilder facts = new OutcomeBuilder(run.identity(), dir, count(dir, Long.MAX_VALUE));
    facts.ended = run.hasEnded();
    facts.degradation = Degradation.of(run);
    facts.recall(run);
    if (facts.ended && facts.degradation.isEmpty() && facts.scoredStep.isEmpty()) {
      facts.degradation = facts.unrecordedDegradation(dir);
    }
    return facts;
  }

  /** Takes what the run concluded in its folder. */
  private void recall(SavedRun run) {
    Path folder = dir.orElseThrow();
    card = Scorecard.empty(step);
    // Earlier releases kept only the counts per class
    unlessDamaged(() ->
        ClassScores.read(folder)
            .filter(counts -> counts.step() == step)
            .ifPresent(counts ->
                card = Scorecard.of(step, Optional.of(Scores.of(counts)), Optional.empty())));
    unlessDamaged(() -> Scorecard.read(folder).ifPresent(this::scorecard));
    // Until a resumed run has scored its final model, the notes are those of its earlier part
    if (ended && card.step() >= 0) {
      unlessDamaged(() -> attack(AttackNotes.read(folder)));
    }
    if (ended) {
      unlessDamaged(() -> OutcomeFile.read(folder, run, this));
    }
  }

  private void unlessDamaged(Runnable reading) {
    try {
      reading.run();
    } catch (UserException e) {
      problems.add(e.getMessage());
    }
  }

  /** Releases up to 0.2.0 did not record that a run failed to do its work. */
  private Optional<Degradation> unrecordedDegradation(Path folder) throws IOException {
    OptionalLong diverged =
        card.test().isPresent()
            ? OptionalLong.empty()
            : RunCurves.read(folder.resolve("metrics.csv"), Optional.of(folder.resolve("eval")))
                .diverged();
    return diverged.isPresent()
        ? Optional.of(
            new Degradation(
                Degradation.Kind.DIVERGED, "step " + diverged.getAsLong() + ": the model diverged"))
        : SkippedSteps.judge(identity, skipped, step);
  }

  /** Sets the final scores, which are otherwise the latest in the folder. */
  public void scores(long ofStep, Map<String, Double> values) {
    scoredStep = OptionalLong.of(ofStep);
    scores = values;
  }

  /** Sets the details of the scores, and the warnings. */
  public void scorecard(Scorecard details) {
    card = details;
  }

  /** Sets the findings about the sources of the rows. */
  public void sources(SourceReport report) {
    sources = Optional.of(report);
  }

  /** Names the files or sources of each worker that has any. */
  public void holdings(Map<Integer, String> byWorker) {
    holdings = byWorker;
  }

  /** Sets the node of each worker, with its address. */
  public void nodes(Map<Integer, String> byWorker) {
    nodes = byWorker;
  }

  /** Sets the remarks on the attack. */
  public void attack(AttackNotes remarks) {
    attack = remarks;
  }

  /** Adds a note, or replaces that of the same topic. */
  public void note(String topic, String text) {
    notes.put(topic, text);
  }

  /** Sets {@link RunOutcome#unusedShare}. */
  public void unusedShare(double share) {
    unusedShare = share;
  }

  /** The share that was set or inherited. */
  public double unusedShare() {
    return unusedShare;
  }

  /** Sets whose data the model came from. */
  public void members(Members owners) {
    members = Optional.of(owners);
  }

  /** The members that were set or inherited. */
  public Optional<Members> members() {
    return members;
  }

  /** Says that the run did not do its work. */
  public void degraded(Degradation found) {
    degradation = Optional.of(found);
  }

  /**
   * Adds what only training could tell, from the folder of a run that had ended at the same step.
   */
  public void inherit() throws IOException {
    Optional<SavedRun> run = dir.flatMap(SavedRun::findIntact).filter(SavedRun::hasEnded);
    if (run.isPresent()) {
      OutcomeBuilder earlier = stored(dir.orElseThrow(), run.get());
      if (earlier.step == step) {
        attack = earlier.attack;
        nodes = earlier.nodes;
        earlier.sources.ifPresent(this::sources);
        unusedShare = earlier.unusedShare;
        members = earlier.members;
        earlier.notes.forEach(notes::putIfAbsent);
        card =
            card.withWarnings(
                Stream.concat(earlier.card.warnings().stream(), card.warnings().stream())
                    .distinct()
                    .toList());
      }
    }
  }

  /** Examines the workers' records, and completes the outcome. */
  public RunOutcome build() throws IOException {
    if (degradation.filter(found -> found.kind() == Degradation.Kind.DIVERGED).isPresent()) {
      scores = Map.of();
      scoredStep = OptionalLong.empty();
    } else if (scoredStep.isEmpty() && dir.isPresent()) {
      takeLatestScores(dir.get());
    }
    return new RunOutcome(this, dir.isPresent() ? suspects(dir.get()) : Optional.empty());
  }

  private Optional<Suspects> suspects(Path folder) throws IOException {
    boolean judged = !SimulatedWorkers.areNotJudged(folder, identity, sources.isPresent());
    return Suspects.read(
        folder,
        identity.plugin(Flags.EXPERIMENT),
        card.sites(),
        Inequalities.of(identity),
        judged,
        holdings,
        nodes);
  }

  private void takeLatestScores(Path folder) throws IOException {
    Map<String, Double> values = new LinkedHashMap<>();
    List<EvaluationLine> lines = EvaluationFile.read(folder.resolve("eval"));
    if (!lines.isEmpty()) {
      EvaluationLine last = Iterables.getLast(lines);
      values.putAll(last.metrics());
      scores(
          values.getOrDefault(EvaluationLine.BEST_STEP, (double) last.step()).longValue(), values);
    }
    if (card.test().isPresent()) {
      if (!card.isPooled()) {
        values.putAll(card.test().get().values());
      }
      values.putAll(card.named());
      scores(card.step(), values);
    }
  }
}
