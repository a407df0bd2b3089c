package dev.garrison.cluster.pools;

import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.PluginRegistry;

/** The stages of a run whose setup has them only as fields. */
public final class RunUpdates {
  private RunUpdates() {}

  /** Translates a setup's clip, momentum and codec. */
  public static UpdateSpec of(RunSetup run) {
    return UpdateSpec.of(run.workers().clip(), run.workers().momentum(), run.codec().spec());
  }

  /** The stages that a run's registry provides, or else those of its setup. */
  public static UpdateSpec of(PluginRegistry registry, RunSetup run) {
    return UpdateSpec.in(registry).orElseGet(() -> of(run));
  }
}
