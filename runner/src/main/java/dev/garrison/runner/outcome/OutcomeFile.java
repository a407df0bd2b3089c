package dev.garrison.runner.outcome;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.sources.SourceReport;
import dev.garrison.runner.stored.PrivacyClaim;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The contents of {@code outcome.json}, which docs/outputs.md describes. A number that is not
 * finite is null there.
 *
 * @param ended repeats the time in {@code run.json}, since an earlier release that resumes the run
 *     leaves this file behind
 * @param suspects empty if nobody was examined
 * @param workers is not read back, and earlier formats have other keys in it
 */
@Json.Hyphenated
record OutcomeFile(
    int format,
    @Json.Default(written = false) String ended,
    boolean hasEnded,
    long step,
    long skippedSteps,
    @Json.Default(value = "0", written = false) double unusedShare,
    @Json.Default(written = false) Members members,
    OptionalLong scoredStep,
    OptionalLong keptStep,
    Optional<Degradation> degraded,
    String verdict,
    List<String> verdictReasons,
    List<String> warnings,
    List<String> attackNotes,
    Map<String, String> notes,
    Optional<Privacy> privacy,
    Map<String, OptionalDouble> scores,
    Map<String, OptionalDouble> baselines,
    Optional<List<String>> suspects,
    List<?> workers,
    @Json.Default(value = "{}", written = false) Map<Integer, String> holdings,
    @Json.Default(value = "{}", written = false) Map<Integer, String> nodes,
    @Json.Default(written = false) SourceReport sources) {
  private static final Json LAYOUT = Json.INDENTED_WITH_NULLS;
  private static final StoredJson<OutcomeFile> JSON =
      new StoredJson<>(OutcomeFile.class, StoredFormat.OUTCOME, LAYOUT, "restore it, or delete it");
  private static final String ENDED = "ended";

  record Privacy(OptionalDouble epsilon, double delta, boolean simulated, String statement) {}

  private record Worker(
      String name,
      OptionalLong id,
      boolean revoked,
      boolean compared,
      Optional<String> finding,
      boolean faulty,
      String evidence,
      OptionalDouble influence,
      Map<String, OptionalDouble> scores) {}

  static String text(RunOutcome outcome, JsonObject description) {
    JsonObject json = LAYOUT.tree(of(outcome, description)).getAsJsonObject();
    List<SourceReport.Entry> ranking =
        outcome.sources().map(SourceReport::ranking).orElse(List.of());
    if (outcome.sources().isPresent()
        && ranking.stream().allMatch(source -> source.heldOutRows() == null)) {
      // A report that was read from format 2 keeps that format and its keys
      json.addProperty(StoredFormat.KEY, 2);
      JsonObject sources = json.getAsJsonObject("sources");
      sources.remove("median");
      for (JsonElement source : sources.getAsJsonArray("ranking")) {
        source.getAsJsonObject().keySet().removeAll(List.of("held-out-rows", "error"));
      }
    }
    return LAYOUT.text(json) + "\n";
  }

  private static OutcomeFile of(RunOutcome outcome, JsonObject description) {
    List<String> suspects = new ArrayList<>(outcome.suspectedSources());
    outcome.suspects().forEach(worker -> suspects.add(worker.name()));
    return new OutcomeFile(
        StoredFormat.OUTCOME.current(),
        description.has(ENDED) ? description.get(ENDED).getAsString() : null,
        outcome.hasEnded(),
        outcome.step(),
        outcome.skippedSteps(),
        outcome.unusedShare(),
        outcome.members().orElse(null),
        outcome.scoredStep(),
        outcome.keptStep(),
        outcome.degradation(),
        Ascii.toLowerCase(outcome.verdict().name()),
        outcome.verdictReasons(),
        outcome.warnings(),
        outcome.attackNotes(),
        outcome.notes(),
        outcome.privacy().map(claim -> privacy(claim, outcome)),
        finite(outcome.scores()),
        finite(outcome.baselines()),
        outcome.workers().isEmpty() ? Optional.empty() : Optional.of(suspects),
        outcome.workers().stream().map(OutcomeFile::worker).toList(),
        outcome.findings().map(Suspects::holdings).orElse(Map.of()),
        outcome.findings().map(Suspects::nodes).orElse(Map.of()),
        outcome.sources().orElse(null));
  }

  private static Privacy privacy(PrivacyClaim claim, RunOutcome outcome) {
    return new Privacy(
        finite(outcome.epsilon().orElseThrow()),
        claim.delta(),
        claim.isSimulated(),
        outcome.privacyStatement().orElseThrow());
  }

  private static Worker worker(WorkerOutcome worker) {
    return new Worker(
        worker.name(),
        worker.id().stream().asLongStream().findFirst(),
        worker.isRevoked(),
        worker.wasCompared(),
        worker.finding(),
        worker.isFaulty(),
        worker.evidence(),
        finite(worker.influence().orElse(Double.NaN)),
        finite(worker.scores()));
  }

  private static Map<String, OptionalDouble> finite(Map<String, Double> values) {
    return Maps.transformValues(values, OutcomeFile::finite);
  }

  private static OptionalDouble finite(double value) {
    return Double.isFinite(value) ? OptionalDouble.of(value) : OptionalDouble.empty();
  }

  /**
   * Takes the facts that no other file has for certain, if the file exists and belongs to this end
   * of the run.
   *
   * @throws dev.garrison.core.UserException if it is damaged or has a newer format; then nothing is
   *     taken
   */
  static void read(Path dir, SavedRun run, OutcomeBuilder facts) {
    OutcomeFile stored = JSON.find(dir, RunOutcome.FILE).orElse(null);
    if (stored == null
        || stored.ended == null
        || !new JsonPrimitive(stored.ended).equals(run.get(json -> json.get(ENDED)))) {
      return;
    }
    FileDigests.check(dir, List.of(RunOutcome.FILE));
    facts.step = stored.step;
    facts.skipped = stored.skippedSteps;
    facts.unusedShare(stored.unusedShare);
    Optional.ofNullable(stored.members).ifPresent(facts::members);
    stored.notes.forEach(facts::note);
    Optional.ofNullable(stored.sources).ifPresent(facts::sources);
    facts.holdings(stored.holdings);
    facts.nodes(stored.nodes);
    Map<String, Double> scores =
        Maps.transformValues(stored.scores, score -> score.orElse(Double.NaN));
    stored.scoredStep.ifPresent(step -> facts.scores(step, ImmutableMap.copyOf(scores)));
  }
}
