package dev.garrison.core;

import com.google.common.collect.ImmutableMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads what is plainly meant: {@code initial_rate} for {@code initial-rate}, and a nested plugin's
 * arguments without parentheses.
 */
record LooseSpelling(PluginRegistry registry) {
  /**
   * The spec as the plugin declares it. A key that belongs to nobody stays, and is refused later.
   */
  PluginSpec of(PluginDescription plugin, PluginSpec given) {
    Map<String, String> args = new LinkedHashMap<>();
    String nested = null;
    for (Map.Entry<String, String> arg : given.args().entrySet()) {
      Optional<ArgDescription> own = argument(plugin, arg.getKey());
      if (own.isEmpty() && nested != null && takes(args.get(nested), arg.getKey())) {
        args.put(
            nested, PluginSpec.of(args.get(nested)).set(arg.getKey(), arg.getValue()).toString());
        continue;
      }
      String key = own.map(ArgDescription::name).orElse(arg.getKey());
      if (args.put(key, arg.getValue()) != null) {
        throw new UserException(plugin.name() + ": argument \"" + key + "\" is given twice");
      }
      nested = own.filter(one -> one.type().equals("plugin")).isPresent() ? key : null;
    }
    return new PluginSpec(given.name(), ImmutableMap.copyOf(args));
  }

  private boolean takes(String spec, String key) {
    String name = PluginSpec.parse(spec).name();
    return registry.kinds().stream()
        .anyMatch(
            kind ->
                registry.knows(kind, name)
                    && argument(registry.describe(kind, name), key).isPresent());
  }

  private static Optional<ArgDescription> argument(PluginDescription plugin, String key) {
    return Stream.of(key, key.replace('_', '-'))
        .flatMap(name -> plugin.arguments().stream().filter(one -> one.name().equals(name)))
        .findFirst();
  }
}
