package dev.garrison.runner.outcome;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.annotations.SerializedName;
import dev.garrison.core.UserException;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.sources.SourceReport;
import dev.garrison.runner.stored.PrivacyClaim;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The format of {@code outcome.json}, which docs/outputs.md describes. */
final class OutcomeFile {
  private static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().serializeNulls().create();

  /**
   * The file repeats this time from {@code run.json}, since an earlier release that resumes the run
   * leaves the file behind.
   */
  private static final String ENDED = "ended";

  private OutcomeFile() {}

  static String text(RunOutcome outcome, JsonObject description) {
    JsonObject json = StoredFormat.OUTCOME.newObject();
    if (description.has(ENDED)) {
      json.add(ENDED, description.get(ENDED));
    }
    json.addProperty("has-ended", outcome.hasEnded());
    json.addProperty("step", outcome.step());
    json.addProperty("skipped-steps", outcome.skippedSteps());
    if (outcome.unusedShare() > 0) {
      json.addProperty(RunOutcome.UNUSED_SHARE, outcome.unusedShare());
    }
    json.add("scored-step", number(outcome.scoredStep()));
    json.add("kept-step", number(outcome.keptStep()));
    json.add(Degradation.KEY, outcome.degradation().map(Degradation::toJson).orElse(null));
    json.addProperty("verdict", Ascii.toLowerCase(outcome.verdict().name()));
    json.add("verdict-reasons", GSON.toJsonTree(outcome.verdictReasons()));
    json.add("warnings", GSON.toJsonTree(outcome.warnings()));
    json.add("attack-notes", GSON.toJsonTree(outcome.attackNotes()));
    json.add("notes", GSON.toJsonTree(outcome.notes()));
    json.add("privacy", outcome.privacy().map(claim -> privacy(claim, outcome)).orElse(null));
    json.add("scores", numbers(outcome.scores()));
    json.add("baselines", numbers(outcome.baselines()));
    json.add(
        "suspects",
        outcome.workers().isEmpty()
            ? JsonNull.INSTANCE
            : GSON.toJsonTree(
                Stream.concat(
                        outcome.suspectedSources().stream(),
                        outcome.suspects().stream().map(WorkerOutcome::name))
                    .toList()));
    json.add(
        "workers", GSON.toJsonTree(outcome.workers().stream().map(OutcomeFile::worker).toList()));
    outcome
        .findings()
        .map(Suspects::holdings)
        .filter(holdings -> !holdings.isEmpty())
        .ifPresent(holdings -> json.add("holdings", GSON.toJsonTree(holdings)));
    outcome
        .findings()
        .map(Suspects::nodes)
        .filter(nodes -> !nodes.isEmpty())
        .ifPresent(nodes -> json.add("nodes", GSON.toJsonTree(nodes)));
    outcome.sources().ifPresent(report -> addSources(json, report));
    return GSON.toJson(json) + "\n";
  }

  /** A report that was read from format 2 keeps that format and its keys. */
  private static void addSources(JsonObject json, SourceReport report) {
    JsonObject sources = GSON.toJsonTree(report).getAsJsonObject();
    if (report.ranking().stream().allMatch(source -> source.heldOutRows() == null)) {
      json.addProperty(StoredFormat.KEY, 2);
      sources.remove("median");
      for (JsonElement source : sources.getAsJsonArray("ranking")) {
        source.getAsJsonObject().keySet().removeAll(List.of("held-out-rows", "error"));
      }
    }
    json.add("sources", sources);
  }

  private static JsonObject privacy(PrivacyClaim claim, RunOutcome outcome) {
    JsonObject json = new JsonObject();
    json.add(PrivacyClaim.KEY, number(outcome.epsilon().orElseThrow()));
    json.addProperty("delta", claim.delta());
    json.addProperty("simulated", claim.isSimulated());
    json.addProperty("statement", outcome.privacyStatement().orElseThrow());
    return json;
  }

  private static JsonObject worker(WorkerOutcome worker) {
    JsonObject json = new JsonObject();
    json.addProperty("name", worker.name());
    json.add("id", number(worker.id().stream().asLongStream().findFirst()));
    json.addProperty("revoked", worker.isRevoked());
    json.addProperty("compared", worker.wasCompared());
    json.addProperty("finding", worker.finding().orElse(null));
    json.addProperty("faulty", worker.isFaulty());
    json.addProperty("evidence", worker.evidence());
    json.add("influence", number(worker.influence().orElse(Double.NaN)));
    json.add("scores", numbers(worker.scores()));
    return json;
  }

  private static JsonObject numbers(Map<String, Double> values) {
    JsonObject json = new JsonObject();
    values.forEach((key, value) -> json.add(key, number(value)));
    return json;
  }

  private static JsonElement number(double value) {
    return Double.isFinite(value) ? new JsonPrimitive(value) : JsonNull.INSTANCE;
  }

  private static JsonElement number(OptionalLong value) {
    return value.isPresent() ? new JsonPrimitive(value.getAsLong()) : JsonNull.INSTANCE;
  }

  /**
   * Takes the facts that no other file has for certain, if the file exists and belongs to this end
   * of the run.
   *
   * @throws UserException if it is damaged or has a newer format; then nothing is taken
   */
  static void read(Path dir, SavedRun run, OutcomeBuilder facts) throws IOException {
    Path file = dir.resolve(RunOutcome.FILE);
    Stored stored;
    try {
      stored =
          Objects.requireNonNull(
              GSON.fromJson(new String(Files.readAllBytes(file), UTF_8), Stored.class));
    } catch (NoSuchFileException none) {
      return;
    } catch (RuntimeException e) {
      // Gson wraps what a record's constructor throws in a plain RuntimeException
      throw new UserException(
          RunOutcome.FILE + " is damaged, or was written by a newer Garrison.", e);
    }
    if (stored.ended().equals(run.get(json -> json.get(ENDED)))) {
      facts.step = stored.step();
      facts.skipped = stored.skipped();
      facts.unusedShare(stored.unusedShare());
      stored.notes().forEach(facts::note);
      Optional.ofNullable(stored.sources()).ifPresent(facts::sources);
      Optional.ofNullable(stored.holdings()).ifPresent(facts::holdings);
      Optional.ofNullable(stored.nodes()).ifPresent(facts::nodes);
      if (stored.scoredStep() != null) {
        facts.scores(stored.scoredStep(), stored.scores());
      }
    }
  }

  /** The keys that are read back. Only Gson constructs it. */
  record Stored(
      int format,
      JsonPrimitive ended,
      long step,
      @SerializedName("skipped-steps") long skipped,
      @SerializedName(RunOutcome.UNUSED_SHARE) double unusedShare,
      @SerializedName("scored-step") Long scoredStep,
      Map<String, Double> scores,
      Map<String, String> notes,
      Map<Integer, String> holdings,
      Map<Integer, String> nodes,
      SourceReport sources) {
    Stored {
      Preconditions.checkArgument(
          format >= 1 && format <= StoredFormat.OUTCOME.current() && ended != null);
      scores =
          ImmutableMap.copyOf(
              Maps.transformValues(scores, value -> Objects.requireNonNullElse(value, Double.NaN)));
      notes = ImmutableMap.copyOf(notes);
    }
  }
}
