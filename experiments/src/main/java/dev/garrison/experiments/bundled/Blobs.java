package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.experiments.datasets.GaussianClusters;

/** Synthetic classes of several Gaussian clusters each. Immutable, any thread. */
@Plugin(
    name = "blobs",
    summary = "synthetic classes, each of several Gaussian clusters; default model mlp")
public final class Blobs extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param clusters at least as many as classes
   * @param features values of an example
   * @param classes their number
   * @param spread standard deviation of the clusters' centres, in those of an example around its
   *     own
   * @param dataSeed of the data
   * @param registry finds model and partition
   */
  public Blobs(
      @ArgGroup Options options,
      @Arg(name = "clusters", value = "30", min = 2, max = 10_000, help = "number of clusters")
          int clusters,
      @Arg(name = "features", value = "64", min = 1, max = 10_000, help = "features per example")
          int features,
      @Arg(name = "classes", value = "10", min = 2, max = 10_000, help = "number of classes")
          int classes,
      @Arg(
              name = "spread",
              value = "0.45",
              min = 0,
              help = "how far apart the clusters are, in standard deviations of an example")
          double spread,
      @Arg(name = "data-seed", value = "1", help = "seed of the data, independent of the run's")
          long dataSeed,
      PluginRegistry registry) {
    super(
        "blobs",
        "mlp",
        options,
        registry,
        () -> new GaussianClusters(clusters, features, classes, spread).split(new Seed(dataSeed)));
  }
}
