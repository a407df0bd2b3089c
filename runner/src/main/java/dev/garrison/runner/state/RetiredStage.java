package dev.garrison.runner.state;

import com.google.common.collect.ImmutableSortedMap;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.aggregators.algorithms.ClampingLoss;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Retired;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.options.PluginTree;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Migrates the stage {@link Retired#AUTO_WINSORIZE} to what it had decided on: {@code winsorize},
 * or no stage. Its checkpoints have the share of the first update that clamping would remove.
 */
public final class RetiredStage {
  private static final String OPTION = "pre-aggregators";
  private static final String WINSORIZE = "winsorize";
  private static final Pattern STAGE_STATE = Pattern.compile("(.*pre-aggregator)(\\d+)(/.*)");

  private RetiredStage() {}

  /** Returns options with the decision of a stored run in place of the stage, if it had one. */
  public static OptionValues replacedIn(OptionValues options, SavedRun run) {
    List<String> stages = new ArrayList<>(options.all(OPTION));
    int place = -1;
    for (int k = 0; k < stages.size(); k++) {
      if (Retired.isAutoWinsorize(stages.get(k))) {
        place = k;
      }
    }
    if (place < 0 || !run.hasIdentity()) {
      return options;
    }
    JsonObject identity = run.identity().json();
    if (place(identity) < 0 && run.parts().stream().noneMatch(RetiredStage::hadStage)) {
      return options;
    }
    boolean clamps =
        place(identity) < 0
            ? stages(identity).size() == stages.size()
            : clamps(run.folder(), place(identity));
    if (clamps) {
      stages.set(place, WINSORIZE);
    } else {
      stages.remove(place);
    }
    return stages.isEmpty() ? options.without(Set.of(OPTION)) : options.with(OPTION, stages);
  }

  /** Returns a stored identity with that form of the stage which a later identity has. */
  public static JsonObject asIn(JsonObject later, JsonObject stored) {
    int place = place(stored);
    if (place < 0 || place(later) >= 0) {
      return stored;
    }
    JsonObject copy = stored.deepCopy();
    if (stages(later).size() < stages(stored).size()) {
      copy.getAsJsonArray(OPTION).remove(place);
    } else {
      stages(copy).get(place).addProperty("name", WINSORIZE);
      stages(copy).get(place).remove("class");
    }
    return copy;
  }

  /**
   * Returns a view of a checkpoint without the stage's state. If the run has lost the stage, the
   * later ones move up. Closing either checkpoint closes the vectors that they share.
   */
  public static Checkpoint removedFrom(Checkpoint checkpoint, JsonObject now) {
    JsonObject stored = JsonParser.parseString(checkpoint.run()).getAsJsonObject();
    int place = place(stored);
    if (place < 0) {
      return checkpoint;
    }
    int shift = stages(now).size() < stages(stored).size() ? 1 : 0;
    ImmutableSortedMap.Builder<String, Parameters> vectors = ImmutableSortedMap.naturalOrder();
    for (String name : checkpoint.vectors().keySet()) {
      Parameters vector = checkpoint.vectors().get(name);
      Matcher state = STAGE_STATE.matcher(name);
      int stage = state.matches() ? Integer.parseInt(state.group(2)) : -1;
      if (stage < place) {
        vectors.put(name, vector);
      } else if (stage > place) {
        vectors.put(state.group(1) + (stage - shift) + state.group(3), vector);
      }
    }
    return new Checkpoint(
        checkpoint.step(), checkpoint.run(), vectors.buildOrThrow(), checkpoint.values());
  }

  /** A run without a checkpoint has not decided, and clamping is the safe choice. */
  private static boolean clamps(Path dir, int place) {
    Optional<Checkpoint> latest =
        UncheckedIo.read(dir, () -> new CheckpointStore(dir, Integer.MAX_VALUE, 1).latest());
    if (latest.isEmpty()) {
      return true;
    }
    try (Checkpoint checkpoint = latest.get()) {
      for (String name : checkpoint.vectors().keySet()) {
        if (name.endsWith("pre-aggregator" + place + "/removed")) {
          return !(checkpoint.vectors().get(name).toArray()[0] > ClampingLoss.MAX_SHARE);
        }
      }
      return true;
    }
  }

  private static boolean hadStage(JsonObject part) {
    return part.get("identity") instanceof JsonObject identity && place(identity) >= 0;
  }

  /** Returns the stage's place among an identity's pre-aggregators, or -1. */
  private static int place(JsonObject identity) {
    List<JsonObject> stages = stages(identity);
    for (int k = 0; k < stages.size(); k++) {
      JsonElement type = stages.get(k).get("class");
      if (type != null && Retired.isAutoWinsorize(type.getAsString())) {
        return k;
      }
    }
    return -1;
  }

  private static List<JsonObject> stages(JsonObject identity) {
    return identity.get(OPTION) instanceof JsonArray all ? PluginTree.plugins(all) : List.of();
  }
}
