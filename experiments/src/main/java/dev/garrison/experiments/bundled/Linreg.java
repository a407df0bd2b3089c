package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.experiments.datasets.SyntheticRegression;

/** A synthetic linear regression on 20 features, one real value. Immutable, any thread. */
@Plugin(
    name = "linreg",
    summary = "y = x.w0 + noise on 20 synthetic features; default model linregnet")
public final class Linreg extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param dataSeed of the data
   * @param registry finds model and partition
   */
  public Linreg(
      @ArgGroup Options options,
      @Arg(name = "data-seed", value = "1", help = "seed of the data, independent of the run's")
          long dataSeed,
      PluginRegistry registry) {
    super(
        "linreg",
        "linregnet",
        options,
        registry,
        () -> SyntheticRegression.linear(new Seed(dataSeed)));
  }
}
