package dev.garrison.runner.provenance;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Longs;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.core.text.WholeNumbers;
import dev.garrison.runner.options.PluginTree;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    copy.asMap().forEach(this::resolve);
    return copy;
  }

  private void resolve(String option, JsonElement value) {
    Optional<PluginKind<?>> kind = new PluginTree(registry).kind(option);
    for (JsonObject plugin : PluginTree.plugins(value)) {
      String name = plugin.get("name").getAsString();
      List<ArgDescription> known =
          kind.filter(one -> registry.knows(one, name))
              .map(one -> registry.describe(one, name).arguments())
              .orElse(ImmutableList.of());
      Map<String, JsonElement> args = plugin.getAsJsonObject("args").asMap();
      for (ArgDescription argument : known) {
        if (args.get(argument.name()) instanceof JsonPrimitive text) {
          args.put(argument.name(), new JsonPrimitive(value(argument, text.getAsString())));
        }
      }
      // Some arguments name the class of a Java program's object, which may be a bundled one
      args.replaceAll((key, text) ->
          text.isJsonPrimitive()
              ? new JsonPrimitive(Retired.withoutPackages(text.getAsString()))
              : text);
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
