package dev.garrison.runner.provenance;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.garrison.core.files.Json;
import dev.garrison.results.records.RunChange;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.stored.SavedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The earlier parts of a resumed run, one for each range of steps that a command made; {@code
 * run.json} has them under {@code history}. Each part has a {@code first-step}, the number of
 * updates made before it, and a {@code last-step}, from which the next part resumed.
 */
record History(List<JsonObject> parts) {
  private static final String FIRST = "first-step";

  /** The property with the number of updates made when a part of the run was over. */
  static final String LAST = "last-step";

  /** The property of {@code run.json} that holds it. */
  static final String NAME = "history";

  private static final String IDENTITY = "identity";

  /**
   * Properties that are left out of the parts, since {@code run.json} has them once for the whole
   * run.
   */
  private static final List<String> ONCE =
      List.of(
          NAME,
          Provenance.CHANGES,
          Provenance.ENDED,
          Degradation.KEY,
          "dimension",
          SavedRun.INHERITED);

  /** The history of a new run. */
  static History none() {
    return new History(List.of());
  }

  /**
   * The history of a resumed run.
   *
   * @param before the run's description so far
   * @param step updates made so far; the run makes later steps again
   */
  static History of(JsonObject before, long step) {
    List<JsonObject> all = new ArrayList<>();
    if (before.has(NAME)) {
      before.getAsJsonArray(NAME).forEach(part -> all.add(part.getAsJsonObject().deepCopy()));
    }
    JsonObject latest = before.deepCopy();
    ONCE.forEach(latest::remove);
    all.add(latest);
    List<JsonObject> parts = new ArrayList<>();
    for (JsonObject part : all) {
      if (part.get(FIRST).getAsLong() < step) {
        long last = part.has(LAST) ? part.get(LAST).getAsLong() : step;
        part.addProperty(LAST, Math.min(last, step));
        add(parts, part);
      }
    }
    return new History(parts);
  }

  /**
   * Adds a part, or extends the previous one if nothing changed: a run that the same command
   * resumed a hundred times is one part.
   */
  private static void add(List<JsonObject> parts, JsonObject next) {
    if (!parts.isEmpty()) {
      JsonObject previous = parts.get(parts.size() - 1);
      boolean same =
          List.of(IDENTITY, "git-revision", "machine").stream()
              .allMatch(key -> previous.get(key).equals(next.get(key)));
      if (same && Objects.equals(previous.get(Provenance.PLUGINS), next.get(Provenance.PLUGINS))) {
        previous.add(LAST, next.get(LAST));
        return;
      }
    }
    parts.add(next);
  }

  JsonArray toJson() {
    return Json.INDENTED.tree(parts).getAsJsonArray();
  }

  /**
   * The steps after which the run's identity changed, and what changed.
   *
   * @param identity the identity of the part that begins now
   */
  JsonArray changes(JsonObject identity, ResolvedArguments arguments) {
    List<RunChange> all = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      JsonObject next =
          i + 1 < parts.size() ? parts.get(i + 1).getAsJsonObject(IDENTITY) : identity;
      List<String> lines =
          new Changes(arguments, "before", "after")
              .between(parts.get(i).getAsJsonObject(IDENTITY), next);
      if (!lines.isEmpty()) {
        all.add(new RunChange(parts.get(i).get(LAST).getAsLong(), lines));
      }
    }
    return Json.INDENTED.tree(all).getAsJsonArray();
  }
}
