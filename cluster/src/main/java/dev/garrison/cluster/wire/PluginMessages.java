package dev.garrison.cluster.wire;

import dev.garrison.cluster.wire.proto.Argument;
import dev.garrison.cluster.wire.proto.Plugin;
import dev.garrison.core.PluginSpec;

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
}
