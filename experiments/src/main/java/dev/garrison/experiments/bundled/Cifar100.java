package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.CifarFiles;
import dev.garrison.experiments.datasets.CifarLabels;
import java.nio.file.Path;
import java.util.Optional;

/** Small photographs of a hundred kinds of things, as {@link Cifar10}. Immutable, any thread. */
@Plugin(
    name = "cifar100",
    summary = "32x32 colour photographs in 100 classes, downloaded if not found; default model cnn",
    paper = "Krizhevsky 2009, Learning Multiple Layers of Features from Tiny Images")
public final class Cifar100 extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param images how images are prepared
   * @param dataDir folder of the files
   * @param labels which are the classes
   * @param registry finds model and partition
   */
  public Cifar100(
      @ArgGroup Options options,
      @ArgGroup ImageOptions images,
      @Arg(name = "data-dir", help = Cifar10.DATA_DIR) Optional<Path> dataDir,
      @Arg(name = "labels", value = "fine", help = "fine: 100 classes; coarse: 20 superclasses")
          CifarLabels labels,
      PluginRegistry registry) {
    super(
        "cifar100",
        "cnn",
        options,
        registry,
        () -> CifarFiles.of100(labels).load(dataDir, images.choices()));
  }
}
