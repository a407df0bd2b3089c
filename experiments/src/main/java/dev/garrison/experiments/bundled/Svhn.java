package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.SvhnFiles;
import java.nio.file.Path;
import java.util.Optional;

/** Digits from photographs of house numbers, from files or downloaded. Immutable, any thread. */
@Plugin(
    name = "svhn",
    summary =
        "32x32 colour images of digits of house numbers, downloaded if not found; default"
            + " model cnn",
    paper =
        "Netzer et al. 2011, Reading Digits in Natural Images with Unsupervised Feature Learning")
public final class Svhn extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param images how images are prepared
   * @param dataDir folder of the files
   * @param extra whether there are more training images
   * @param registry finds model and partition
   */
  public Svhn(
      @ArgGroup Options options,
      @ArgGroup ImageOptions images,
      @Arg(
              name = "data-dir",
              help =
                  "folder of train_32x32.mat and test_32x32.mat; unset: $GARRISON_DATA_DIR/svhn,"
                      + " else the user's cache folder, filled by download")
          Optional<Path> dataDir,
      @Arg(
              name = "extra",
              value = "false",
              help =
                  "whether the 531131 easier images of extra_32x32.mat are for training too; they"
                      + " take 1.6 GB of memory")
          boolean extra,
      PluginRegistry registry) {
    super(
        "svhn",
        "cnn",
        options,
        registry,
        () -> new SvhnFiles(extra).load(dataDir, images.choices()));
  }
}
