package dev.garrison.runner.provenance;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Longs;
import com.google.common.reflect.Reflection;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.internal.WholeNumbers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Writes the plugins' arguments in a run's identity in one way, so that equal runs compare equal.
 * {@code 1e-4} and {@code 0.0001} become one number, and a nested plugin gets all its defaults.
 * Text stays as it is, and so does a nested name that several kinds of plugin have.
 *
 * @param registry says which argument has which type
 */
public record ResolvedArguments(PluginRegistry registry) {
  /** Returns a copy; the identity is not modified. */
  public JsonObject of(JsonObject identity) {
    JsonObject copy = identity.deepCopy();
    copy.asMap().values().forEach(this::resolve);
    return copy;
  }

  private void resolve(JsonElement value) {
    if (value instanceof JsonArray several) {
      several.forEach(this::resolve);
    } else if (value instanceof JsonObject plugin && plugin.has("class")) {
      String name = plugin.get("name").getAsString();
      Map<String, JsonElement> args = plugin.getAsJsonObject("args").asMap();
      kinds(name).stream()
          .map(kind -> registry.describe(kind, name))
          // A class may have been renamed since the run was stored
          .filter(
              known ->
                  kinds(name).size() == 1
                      || known
                          .type()
                          .getPackageName()
                          .equals(Reflection.getPackageName(plugin.get("class").getAsString())))
          .flatMap(known -> known.arguments().stream())
          .forEach(
              argument ->
                  args.computeIfPresent(
                      argument.name(),
                      (key, text) ->
                          text.isJsonPrimitive()
                              ? new JsonPrimitive(value(argument, text.getAsString()))
                              : text));
    }
  }

  private String value(ArgDescription argument, String text) {
    return switch (argument.type()) {
      case "int", "long" -> Objects.toString(Longs.tryParse(WholeNumbers.plain(text)), text);
      case "float", "double" -> Objects.toString(Doubles.tryParse(text), text);
      case "plugin" -> nested(PluginSpec.parse(text)).toString();
      default -> text;
    };
  }

  private PluginSpec nested(PluginSpec spec) {
    List<PluginKind<?>> kinds = kinds(spec.name());
    if (kinds.size() != 1) {
      return spec;
    }
    PluginDescription plugin = registry.describe(kinds.get(0), spec.name());
    Map<String, String> args = new TreeMap<>(registry.spelled(kinds.get(0), spec).args());
    for (ArgDescription argument : plugin.arguments()) {
      String text = args.getOrDefault(argument.name(), argument.defaultValue());
      args.put(argument.name(), value(argument, text));
    }
    return new PluginSpec(plugin.name(), ImmutableMap.copyOf(args));
  }

  private List<PluginKind<?>> kinds(String name) {
    return registry.kinds().stream().filter(kind -> registry.knows(kind, name)).toList();
  }
}
