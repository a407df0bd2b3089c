package dev.garrison.runner.scenarios;

import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.ChangedExperiment;
import java.util.Optional;

/** Logistic regression with a noisy worker 1, named by its class in tests. */
@Plugin(name = "self-attacking", summary = "logreg with a noisy worker 1")
public final class SelfAttacking extends ChangedExperiment {
  public SelfAttacking(PluginRegistry registry, Seed seed) {
    super("logreg", registry, seed);
  }

  @Override
  public Optional<PluginSpec> attackOn(int worker) {
    return worker == 1 ? Optional.of(PluginSpec.of("noise")) : Optional.empty();
  }
}
