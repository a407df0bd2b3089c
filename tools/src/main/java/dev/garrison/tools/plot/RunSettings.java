package dev.garrison.tools.plot;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.core.UserException;
import dev.garrison.results.records.RunChange;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * The settings of a run, from its {@code run.json}. The values do not include what the seed
 * determines.
 *
 * @param values by setting, like {@code aggregator}, {@code aggregator m} or {@code nb-workers};
 *     empty if there is no such file
 * @param changes steps at which the settings changed; {@code values} are the latest settings
 * @param draw the seed and the data, which the seed may determine; empty if there is no such file
 */
record RunSettings(
    ImmutableMap<String, String> values, ImmutableList<RunChange> changes, String draw) {
  /** Settings that the seed determines: the data may be generated from it. */
  private static final ImmutableSet<String> OF_THE_SEED = ImmutableSet.of("seed", "data");

  /**
   * Reads a run's folder.
   *
   * @throws UserException if the file has another format
   */
  static RunSettings read(Path folder) {
    return SavedRun.find(folder)
        .map(run -> run.get(RunSettings::of))
        .orElseGet(() -> new RunSettings(ImmutableMap.of(), ImmutableList.of(), ""));
  }

  private static RunSettings of(JsonObject run) {
    JsonObject identity = run.getAsJsonObject("identity");
    Map<String, String> values = new LinkedHashMap<>();
    identity.entrySet().stream()
        .filter(setting -> !OF_THE_SEED.contains(setting.getKey()))
        .forEach(setting -> add(values, setting.getKey(), setting.getValue()));
    return new RunSettings(
        ImmutableMap.copyOf(values),
        RunChange.all(run),
        OF_THE_SEED.stream().map(name -> name + identity.get(name)).collect(joining()));
  }

  private static void add(Map<String, String> values, String name, JsonElement value) {
    if (value.isJsonObject() && value.getAsJsonObject().has("name")) {
      JsonObject plugin = value.getAsJsonObject();
      String kind = plugin.get("name").getAsString();
      Optional<String> own =
          kind.startsWith("python") ? PythonNames.of(spec(plugin)) : Optional.empty();
      if (own.isPresent()) {
        values.put(name, text(plugin));
        return;
      }
      values.put(name, kind);
      plugin
          .getAsJsonObject("args")
          .entrySet()
          .forEach(arg -> add(values, name + " " + arg.getKey(), arg.getValue()));
    } else if (name.endsWith("-ids") && value.isJsonArray()) {
      values.put(name, Integer.toString(value.getAsJsonArray().size()));
    } else if (value.isJsonArray()) {
      values.put(
          name,
          StreamSupport.stream(value.getAsJsonArray().spliterator(), false)
              .map(RunSettings::text)
              .collect(joining(" + ")));
    } else if (!value.isJsonNull()) {
      values.put(name, text(value));
    }
  }

  /** Formats a number, a word, or a plugin with its arguments. */
  private static String text(JsonElement value) {
    return PythonNames.shown(
        value.isJsonObject() ? spec(value.getAsJsonObject()) : value.getAsString());
  }

  private static String spec(JsonObject plugin) {
    return plugin.get("name").getAsString()
        + plugin.getAsJsonObject("args").entrySet().stream()
            .filter(arg -> !arg.getValue().isJsonNull())
            .map(arg -> "," + arg.getKey() + ":" + arg.getValue().getAsString())
            .collect(joining());
  }
}
