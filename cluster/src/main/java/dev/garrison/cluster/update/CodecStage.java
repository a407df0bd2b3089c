package dev.garrison.cluster.update;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginSpec;

/**
 * The last stage, which names the codec that encodes the update. A sparse codec may keep what it
 * has not sent, or draw its coordinates from the run's seed.
 *
 * @param codec built by each process from its own installation
 */
@Plugin(name = CodecStage.NAME, summary = "encodes the update")
public record CodecStage(
    @Arg(name = "name", help = "the codec, with its arguments") PluginSpec codec) implements Stage {
  static final String NAME = "codec";

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.SEEDED;
  }
}
