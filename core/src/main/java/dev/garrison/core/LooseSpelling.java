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
      if (!has(plugin, arg.getKey()) && nested != null && takes(args.get(nested), arg.getKey())) {
        args.put(nested, with(args.get(nested), arg.getKey(), arg.getValue()));
        continue;
      }
      String key = own.map(ArgDescription::name).orElse(arg.getKey());
      if (args.put(key, arg.getValue()) != null) {
        throw new UserException(plugin.name() + ": argument \"" + key + "\" is given twice");
      }
      nested = own.filter(one -> one.type().equals("plugin")).isPresent() ? key : nested;
    }
    return new PluginSpec(given.name(), ImmutableMap.copyOf(args));
  }

  /** An option like --batch-size overrides the nested value. Otherwise the text stays as typed. */
  private static String with(String spec, String key, String value) {
    PluginSpec parsed = PluginSpec.parse(spec);
    return (parsed.args().containsKey(key) ? parsed : PluginSpec.of(spec))
        .set(key, value)
        .toString();
  }

  private boolean takes(String spec, String key) {
    String name = PluginSpec.parse(spec).name();
    return registry.kinds().stream()
        .anyMatch(kind -> registry.knows(kind, name) && has(registry.describe(kind, name), key));
  }

  private static boolean has(PluginDescription plugin, String key) {
    return argument(plugin, key).isPresent() || Retired.argumentsOf(plugin.type()).containsKey(key);
  }

  private static Optional<ArgDescription> argument(PluginDescription plugin, String key) {
    return Stream.of(key, key.replace('_', '-'))
        .flatMap(name -> plugin.arguments().stream().filter(one -> one.name().equals(name)))
        .findFirst();
  }
}
