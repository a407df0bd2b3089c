package dev.garrison.runner.options;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Retired;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.StandardArguments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the plugins of a run's identity, and those that are nested in their arguments.
 *
 * @param registry plugins that it does not know are left as they are
 */
public record PluginTree(PluginRegistry registry) {
  /** Changes the arguments of one plugin. */
  @FunctionalInterface
  public interface Rewrite {
    PluginSpec apply(PluginDescription plugin, PluginSpec spec, boolean nested);
  }

  /** The plugins in a value of an identity: none, one or a list. Not copies. */
  public static List<JsonObject> plugins(JsonElement value) {
    return (value instanceof JsonArray list ? list.asList() : List.of(value))
        .stream()
            .filter(
                one -> one instanceof JsonObject plugin && plugin.has("name") && plugin.has("args"))
            .map(JsonElement::getAsJsonObject)
            .toList();
  }

  /** A plugin of an identity, with all its arguments. */
  public static PluginSpec spec(JsonObject plugin) {
    return new PluginSpec(
        plugin.get("name").getAsString(),
        ImmutableMap.copyOf(
            Maps.transformValues(
                plugin.getAsJsonObject("args").asMap(), JsonElement::getAsString)));
  }

  /** An identity marks optional arguments that were not given; a command leaves them out. */
  public static PluginSpec withoutUnset(PluginSpec spec) {
    return spec.without(Maps.filterValues(spec.args(), "unset"::equals).keySet());
  }

  /** Returns a copy of an identity in which all plugins are rewritten. */
  public JsonObject rewrite(JsonObject identity, Rewrite rewrite) {
    JsonObject copy = identity.deepCopy();
    for (String option : copy.keySet()) {
      for (JsonObject plugin : plugins(copy.get(option))) {
        JsonObject args = new JsonObject();
        rewrite(option, plugin, rewrite).args().forEach(args::addProperty);
        plugin.add("args", args);
      }
    }
    return copy;
  }

  /** Rewrites a plugin of an identity. */
  public PluginSpec rewrite(String option, JsonObject plugin, Rewrite rewrite) {
    PluginSpec spec = spec(plugin);
    boolean scanned = kind(option).filter(kind -> registry.knows(kind, spec.name())).isPresent();
    return rewrite(
        option,
        scanned || !plugin.has("class")
            ? spec
            : new PluginSpec(plugin.get("class").getAsString(), spec.args()),
        rewrite);
  }

  /** Rewrites the plugin that an option names, and then each that is nested in it. */
  public PluginSpec rewrite(String option, PluginSpec spec, Rewrite rewrite) {
    return kind(option)
        .filter(kind -> has(kind, spec.name()))
        .map(kind -> walk(kind, spec, rewrite, false))
        .orElse(spec);
  }

  private PluginSpec walk(PluginKind<?> kind, PluginSpec given, Rewrite rewrite, boolean nested) {
    PluginDescription plugin = registry.describe(kind, given.name());
    PluginSpec spelled = registry.spelled(kind, given);
    PluginSpec spec = rewrite.apply(plugin, spelled, nested);
    for (ArgDescription argument : plugin.arguments()) {
      if (argument.type().equals("plugin")) {
        PluginSpec inner =
            PluginSpec.parse(spec.args().getOrDefault(argument.name(), argument.defaultValue()));
        // An argument does not declare its kind, and a few names occur in several
        PluginSpec changed =
            Streams.concat(
                    kind(argument.name()).stream(), Stream.of(kind), registry.kinds().stream())
                .filter(other -> has(other, inner.name()))
                .findFirst()
                .map(other -> walk(other, inner, rewrite, true))
                .orElse(inner);
        if (!changed.equals(inner)) {
          spec = spec.set(argument.name(), changed.toString());
        }
      }
    }
    return spec.toString().equals(spelled.toString()) ? given : spec;
  }

  /** The kind of plugin that an option or an argument is named after. */
  public Optional<PluginKind<?>> kind(String key) {
    String name =
        switch (key) {
          case "rule", "state-aggregator" -> "aggregator";
          case "measure-attack" -> "attack";
          case "pre-aggregators" -> "pre-aggregator";
          default -> key.replaceFirst("^local-", "");
        };
    return registry.kinds().stream()
        .filter(kind -> kind.name().replace(' ', '-').equals(name))
        .findFirst();
  }

  /** A program that embeds Garrison may name a plugin on its class path by the class. */
  private boolean has(PluginKind<?> kind, String name) {
    try {
      return registry.knows(kind, name)
          || (name.contains(".")
              && kind.type()
                  .isAssignableFrom(
                      Class.forName(name, false, PluginRegistry.class.getClassLoader())));
    } catch (ClassNotFoundException | LinkageError e) {
      return false;
    }
  }

  /** A plugin's name and all arguments, including defaults, and the class of a user's plugin. */
  public JsonElement toJson(String option, PluginSpec spec) {
    PluginKind<?> kind = kind(option).orElseThrow();
    PluginDescription description = registry.describe(kind, spec.name());
    JsonObject args = new JsonObject();
    Map<String, String> given = registry.spelled(kind, spec).args();
    for (ArgDescription argument : description.arguments()) {
      String value = given.getOrDefault(argument.name(), argument.defaultValue());
      args.addProperty(argument.name(), value);
    }
    registry.shared(kind, spec).args().forEach(args::addProperty);
    if (kind.equals(Experiment.KIND)) {
      StandardArguments.in(registry, spec).forEach(args::addProperty);
    }
    JsonObject json = new JsonObject();
    json.addProperty("name", description.name());
    Class<?> type = description.type();
    boolean bundled =
        Retired.isOurs(type.getName())
            && type.getClassLoader() == kind.type().getClassLoader()
            && registry.knows(kind, description.name())
            && registry.describe(kind, description.name()).type() == type;
    if (!bundled) {
      json.addProperty("class", type.getName());
    }
    json.add("args", args);
    return json;
  }
}
