package dev.garrison.runner.outcome;

import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.core.files.Durable;
import dev.garrison.core.marks.Internal;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.ScoreLines;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.sources.SourceReport;
import dev.garrison.runner.stored.PrivacyClaim;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What a run concludes: its scores and their verdict, its warnings, its suspects, its privacy, and
 * whether it did its work. Later releases may add methods. Texts are for people, and may be
 * reworded. Immutable.
 */
public final class RunOutcome {
  /** The file in which a run that has ended keeps {@link #toJson}. */
  public static final String FILE = "outcome.json";

  /** The key of {@link #unusedShare} in that file and in the result line. */
  @Internal public static final String UNUSED_SHARE = "unused-share";

  /** How the model compares with the best constant answer on the test examples. */
  public enum Verdict {
    /** No check found the model useless, which does not show that it is good enough. */
    PASSED,
    /** The model does not beat the constant answer, or hardly does and never predicts a class. */
    USELESS,
    /** The run has no scores that allow the comparison, or was stopped before its last step. */
    UNKNOWN
  }

  private final long step;
  private final long skipped;
  private final double unusedShare;
  private final Optional<Members> members;
  private final boolean ended;
  private final OptionalLong scoredStep;
  private final ImmutableMap<String, Double> scores;
  private final Scorecard card;
  private final AttackNotes attack;
  private final Optional<SourceReport> sources;
  private final ImmutableMap<String, String> notes;
  private final Optional<PrivacyClaim> privacy;
  private final Optional<Degradation> degradation;
  private final Optional<Suspects> findings;
  private final List<WorkerOutcome> workers;
  private final List<String> problems;

  RunOutcome(OutcomeBuilder facts, Optional<Suspects> findings) {
    step = facts.step;
    skipped = facts.skipped;
    unusedShare = facts.unusedShare();
    ended = facts.ended;
    scoredStep = facts.scoredStep;
    members = facts.members();
    Map<String, Double> all = new LinkedHashMap<>(facts.scores);
    if (!all.isEmpty()) {
      members.ifPresent(owners -> all.putAll(owners.worstScores()));
    }
    scores = ImmutableMap.copyOf(all);
    card = facts.card;
    attack = facts.attack;
    sources = facts.sources;
    notes = ImmutableMap.copyOf(facts.notes);
    privacy = PrivacyClaim.of(facts.identity);
    degradation = facts.degradation;
    problems = List.copyOf(facts.problems);
    this.findings = findings;
    workers = findings.map(found -> WorkerOutcome.all(found, card.sites())).orElse(List.of());
  }

  /**
   * Reads the folder of a run of any release, which may still be training. Changes no file.
   *
   * @throws dev.garrison.core.UserException if the folder has no run that this release can read
   */
  public static RunOutcome read(Path dir) throws IOException {
    return OutcomeBuilder.stored(dir, SavedRun.read(dir)).build();
  }

  /** Like {@link #read}, but empty if no run has begun in the folder. */
  public static Optional<RunOutcome> find(Path dir) throws IOException {
    Optional<SavedRun> run = SavedRun.find(dir);
    return run.isEmpty()
        ? Optional.empty()
        : Optional.of(OutcomeBuilder.stored(dir, run.get()).build());
  }

  /** Whether the run is over, for any reason; false while it trains, and after it was killed. */
  public boolean hasEnded() {
    return ended;
  }

  /** The number of steps, including those before a resume. */
  public long step() {
    return step;
  }

  /** How many of these steps made no update. */
  public long skippedSteps() {
    return skipped;
  }

  /**
   * The share of the training rows that a cluster's absent workers kept from the model; 0 if the
   * run recorded none.
   */
  public double unusedShare() {
    return unusedShare;
  }

  /**
   * The final scores, or else the latest ones, by their keys in {@code eval}; none if the model
   * diverged.
   */
  public Map<String, Double> scores() {
    return scores;
  }

  /** The test scores of the best constant answer, by the keys of the model's {@link #scores}. */
  public Map<String, Double> baselines() {
    Map<String, Double> baselines = new LinkedHashMap<>();
    for (Metric metric : Metric.values()) {
      if (scores.containsKey(metric.baselineKey())) {
        // Beside a pooled accuracy, the usual key has the sites' median, which has no baseline
        boolean pooled = metric == Metric.ACCURACY && scores.containsKey(Scorecard.POOLED_ACCURACY);
        baselines.put(
            pooled ? Scorecard.POOLED_ACCURACY : metric.key(), scores.get(metric.baselineKey()));
      }
    }
    card.test().map(Scores::classBaselines).ifPresent(baselines::putAll);
    baselines.keySet().retainAll(scores.keySet());
    return ImmutableMap.copyOf(baselines);
  }

  /** The step of the model that has these scores; empty if there are none. */
  public OptionalLong scoredStep() {
    return scoredStep;
  }

  /** The step of the model that {@code --keep-best} made the run's result. */
  public OptionalLong keptStep() {
    return ended && scores.containsKey(EvaluationLine.BEST_STEP)
        ? scoredStep
        : OptionalLong.empty();
  }

  /** The verdict on the scored model. */
  public Verdict verdict() {
    if (wasStopped() || !scores.containsKey(Scores.USELESS)) {
      return Verdict.UNKNOWN;
    }
    return scores.get(Scores.USELESS) > 0 ? Verdict.USELESS : Verdict.PASSED;
  }

  /** Why the final model is useless, a clause for each reason. */
  public List<String> verdictReasons() {
    return wasStopped() || scores.isEmpty() ? List.of() : List.copyOf(card.useless());
  }

  /** What may have harmed the training, and what the scores might hide. */
  public List<String> warnings() {
    return Stream.concat(card.warnings().stream(), ScoreLines.doubts(card).stream()).toList();
  }

  /** Remarks on a simulated attack, such as why it was weaker than its name suggests. */
  public List<String> attackNotes() {
    return List.copyOf(attack.lines());
  }

  /** What else the run's options and parts have to say, by topic. */
  public Map<String, String> notes() {
    return notes;
  }

  /** Every worker or site. Empty for a run without a folder, which examines nobody. */
  public List<WorkerOutcome> workers() {
    return workers;
  }

  /**
   * Those of the {@link #workers} that have a finding other than absence. A careful attacker has
   * none.
   */
  public List<WorkerOutcome> suspects() {
    return workers.stream().filter(WorkerOutcome::isSuspect).toList();
  }

  /** Returns the names of the rows' sources that look faulty, the clearest case first. */
  public List<String> suspectedSources() {
    return sources.map(SourceReport::suspects).orElse(List.of());
  }

  /**
   * Returns the findings about all sources; empty if the rows have none, or the run has not ended.
   */
  @Internal
  public Optional<SourceReport> sources() {
    return sources;
  }

  /** The ε of a private run's steps, rounded up. */
  public OptionalDouble epsilon() {
    return privacy.stream().mapToDouble(claim -> claim.epsilon(answeredSteps())).findFirst();
  }

  /** What that ε means: its δ, what it protects, and whether the protection is only simulated. */
  public Optional<String> privacyStatement() {
    return privacy.map(claim -> claim.text(answeredSteps(), notes));
  }

  /** Sites with budget left may have answered the step at which the others ended the run. */
  private long answeredSteps() {
    return notes.containsKey(PrivacyClaim.SPENT) ? step + 1 : step;
  }

  /**
   * Why the run did not do its work, like {@code skipped} or {@code diverged}; empty if it did, or
   * has not ended.
   */
  public Optional<String> degraded() {
    return degradation.map(found -> found.kind().label());
  }

  /** Whether the run was stopped before its last step, and so has no final model. */
  @Internal
  public boolean wasStopped() {
    return degradation.filter(found -> found.kind() == Degradation.Kind.STOPPED).isPresent();
  }

  /** The cause and remedy of a {@linkplain #degraded degraded} run. */
  public Optional<String> degradedReason() {
    return degradation.map(Degradation::why);
  }

  /** A line for each damaged file that this outcome had to do without. */
  public List<String> problems() {
    return problems;
  }

  /** This outcome in the format of {@link #FILE}. */
  public String toJson() {
    return OutcomeFile.text(this, new JsonObject());
  }

  @Override
  public String toString() {
    return toJson();
  }

  /** Writes {@link #FILE} for the run that this text of {@code run.json} describes. */
  @Internal
  public void write(Path dir, String description) throws IOException {
    if (sources.isPresent()) {
      sources.get().writeCsv(dir);
    }
    Durable.write(
        dir.resolve(FILE),
        OutcomeFile.text(this, JsonParser.parseString(description).getAsJsonObject()));
  }

  /** Whose data the model came from; empty unless other processes own the data. */
  @Internal
  public Optional<Members> members() {
    return members;
  }

  /** The details of the final scores. */
  @Internal
  public Scorecard scorecard() {
    return card;
  }

  /** The evidence about the workers. */
  @Internal
  public Optional<Suspects> findings() {
    return findings;
  }

  /** The typed form of {@link #degraded}. */
  @Internal
  public Optional<Degradation> degradation() {
    return degradation;
  }

  Optional<PrivacyClaim> privacy() {
    return privacy;
  }
}
