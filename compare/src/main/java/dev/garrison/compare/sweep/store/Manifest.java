package dev.garrison.compare.sweep.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import com.google.gson.JsonObject;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.config.RunOptions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What a run is. Two runs with equal settings and ingredients are one.
 *
 * @param options of the runner, without a folder
 * @param settings all that decides the numbers, with defaults
 * @param ingredients hashes of the data, the engine and each plugin, and versions
 * @param revision the commit that planned it, with {@code -dirty} if files were changed
 */
public record Manifest(
    JsonObject options, JsonObject settings, Map<String, String> ingredients, String revision) {
  static final int DIGITS = 12;

  /** In a plan, the ingredient for data that is not on this machine yet. */
  static final String NOT_DOWNLOADED = "not downloaded";

  /** The only option of a run that is a command of another program. */
  static final String COMMAND = "command";

  /** A run whose worker does not check that it has the planner's code and data. */
  public static Manifest unchecked(OptionValues options) {
    return new Manifest(options.toJson(), options.toJson(), Map.of(), "");
  }

  /** A command of a program that keeps its own results. */
  public static Manifest ofCommand(List<String> words) {
    return unchecked(OptionValues.none().with(COMMAND, words));
  }

  /** The same run, which is also asked about triggers. */
  public Manifest with(TriggerProbe probe) {
    return new Manifest(
        probe.addTo(OptionValues.of(options)).toJson(), settings, ingredients, revision);
  }

  /** The name of its folder. Runs that differ only in their ingredients share the first half. */
  public String key() {
    return hash(settings) + "-" + hash(new TreeMap<>(ingredients));
  }

  static String hash(Object value) {
    return Hashing.sha256().hashString(value.toString(), UTF_8).toString().substring(0, DIGITS);
  }

  /** The ingredients that differ in another run. */
  List<String> changes(Manifest other) {
    return Sets.union(ingredients.keySet(), other.ingredients.keySet()).stream()
        .filter(name -> !Objects.equals(ingredients.get(name), other.ingredients.get(name)))
        .toList();
  }

  /** The command that makes the run by itself. */
  public String command() {
    return RunOptions.command(OptionValues.of(options));
  }
}
