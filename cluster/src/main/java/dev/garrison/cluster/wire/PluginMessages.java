package dev.garrison.cluster.wire;

import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.wire.proto.Argument;
import dev.garrison.cluster.wire.proto.Plugin;
import dev.garrison.core.PluginSpec;
import java.util.LinkedHashMap;
import java.util.Map;

/** Plugins as they are named to a node. */
public final class PluginMessages {
  private PluginMessages() {}

  /** The message for a spec. */
  public static Plugin of(PluginSpec spec) {
    Plugin.Builder plugin = Plugin.newBuilder().setName(spec.name());
    spec.args()
        .forEach(
            (key, value) -> plugin.addArguments(Argument.newBuilder().setKey(key).setValue(value)));
    return plugin.build();
  }

  /**
   * The spec in a message.
   *
   * @throws IllegalArgumentException if it has an argument twice
   */
  public static PluginSpec read(Plugin plugin) {
    Map<String, String> arguments = new LinkedHashMap<>();
    for (Argument argument : plugin.getArgumentsList()) {
      if (arguments.put(argument.getKey(), argument.getValue()) != null) {
        throw new IllegalArgumentException("argument \"" + argument.getKey() + "\" is given twice");
      }
    }
    return new PluginSpec(plugin.getName(), ImmutableMap.copyOf(arguments));
  }
}
