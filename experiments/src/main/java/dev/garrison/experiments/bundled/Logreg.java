package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.experiments.datasets.SyntheticRegression;

/** A synthetic logistic regression on 20 features, two classes. Immutable, any thread. */
@Plugin(
    name = "logreg",
    summary = "y ~ Bernoulli(sigmoid(x.w0)) on 20 synthetic features; default model logregnet")
public final class Logreg extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param dataSeed of the data
   * @param registry finds model and partition
   */
  public Logreg(
      @ArgGroup Options options,
      @Arg(name = "data-seed", value = "1", help = "seed of the data, independent of the run's")
          long dataSeed,
      PluginRegistry registry) {
    super(
        "logreg",
        "logregnet",
        options,
        registry,
        () -> SyntheticRegression.logistic(new Seed(dataSeed)));
  }
}
