package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;
import dev.garrison.runner.options.RunOption;
import java.util.List;
import java.util.Optional;

/**
 * The settings that decide a run's numbers, as {@code run.json} and its checkpoints record them.
 * What a release did not record is absent. Immutable.
 */
public final class Identity {
  /** That of a folder without a run. */
  public static final Identity NONE = new Identity(new JsonObject());

  private static final String DATA = "data";

  private final JsonObject json;

  /** Takes a copy of the recorded form. */
  public Identity(JsonObject json) {
    this.json = json.deepCopy();
  }

  /** Reads what {@link #toString} wrote. */
  public static Identity parse(String text) {
    return new Identity(JsonParser.parseString(text).getAsJsonObject());
  }

  /** Returns a copy of the recorded form, to migrate, compare or print all of it. */
  public JsonObject json() {
    return json.deepCopy();
  }

  /** Returns whether an option is recorded, which most are only if they have an effect. */
  public boolean has(RunOption<?> option) {
    return json.has(option.key());
  }

  /** Returns an option's number or word. */
  public Optional<String> text(RunOption<?> option) {
    return json.get(option.key()) instanceof JsonPrimitive value
        ? Optional.of(value.getAsString())
        : Optional.empty();
  }

  /** Returns an option's plugin, with all arguments that it had then. */
  public Optional<PluginSpec> plugin(RunOption<PluginSpec> option) {
    return json.get(option.key()) instanceof JsonObject plugin
        ? Optional.of(spec(plugin, "name"))
        : Optional.empty();
  }

  /** Returns whether an option's plugin has this name. */
  public boolean names(RunOption<PluginSpec> option, String name) {
    return plugin(option).filter(spec -> spec.name().equals(name)).isPresent();
  }

  /** Returns an option's plugins. Those whose class is recorded are named by it. */
  public List<PluginSpec> stages(RunOption<?> option) {
    if (!has(option)) {
      return List.of();
    }
    return PluginTree.plugins(json.get(option.key())).stream()
        .map(stage -> spec(stage, stage.has("class") ? "class" : "name"))
        .toList();
  }

  private static PluginSpec spec(JsonObject plugin, String nameKey) {
    ImmutableMap.Builder<String, String> args = ImmutableMap.builder();
    if (plugin.get("args") instanceof JsonObject stored) {
      stored
          .asMap()
          .forEach((name, value) -> {
            if (value.isJsonPrimitive()) {
              args.put(name, value.getAsString());
            }
          });
    }
    return new PluginSpec(plugin.get(nameKey).getAsString(), args.buildOrThrow());
  }

  /** Returns an argument of the experiment, unless it was left unset. */
  public Optional<String> argument(String name) {
    return plugin(Flags.EXPERIMENT).map(data -> PluginTree.withoutUnset(data).args().get(name));
  }

  /** Returns an option's whole number, or another if it is not recorded. */
  public int number(RunOption<Integer> option, int otherwise) {
    return text(option).map(Integer::parseInt).orElse(otherwise);
  }

  /** Returns the workers that an option names; empty also if they are drawn anew at each step. */
  public Optional<List<Integer>> workers(RunOption<String> option) {
    return json.get(option.key()) instanceof JsonArray ids
        ? Optional.of(ids.asList().stream().map(JsonElement::getAsInt).toList())
        : Optional.empty();
  }

  /** Returns whether any worker attacks. */
  public boolean isAttacked() {
    return has(Flags.ATTACK) || has(Flags.LOCAL_ATTACK);
  }

  /** Returns the fingerprint of the run's data. */
  public Optional<DataFingerprint> data() {
    return Optional.ofNullable(json.get(DATA)).map(DataFingerprint::of);
  }

  /** Returns whether it records exactly these data. */
  public boolean hasData(DataFingerprint data) {
    return data.toJson().equals(json.get(DATA));
  }

  /** Returns whether the run has no test examples, so that it records its sites' median scores. */
  public boolean isScoredAtSites() {
    return json.get(DATA) instanceof JsonObject data
        && data.get("test") instanceof JsonObject test
        && new JsonPrimitive(0).equals(test.get("examples"));
  }

  /**
   * Returns a copy with the hash of a later run's model, if another Python made this one's and the
   * two cannot be compared.
   */
  public Optional<Identity> withModelOf(Identity later) {
    DataFingerprint current = later.data().orElseThrow();
    if (data().filter(current::isOfOtherPython).isEmpty()) {
      return Optional.empty();
    }
    JsonObject copy = json();
    copy.getAsJsonObject(DATA).addProperty("model", current.model());
    return Optional.of(new Identity(copy));
  }

  /** Returns a copy with another run's value of an option. */
  public Identity with(RunOption<?> option, Identity other) {
    JsonObject copy = json();
    copy.add(option.key(), other.json.get(option.key()));
    return new Identity(copy);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Identity that && json.equals(that.json);
  }

  @Override
  public int hashCode() {
    return json.hashCode();
  }

  @Override
  public String toString() {
    return json.toString();
  }
}
