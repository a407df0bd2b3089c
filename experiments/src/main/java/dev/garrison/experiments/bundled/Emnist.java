package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.EmnistFiles;
import dev.garrison.experiments.datasets.EmnistSplit;
import java.nio.file.Path;
import java.util.Optional;

/** Handwritten digits and letters, from files or downloaded. Immutable, any thread. */
@Plugin(
    name = "emnist",
    summary =
        "28x28 images of handwritten digits and letters, downloaded if not found; default"
            + " model mlp",
    paper = "Cohen et al. 2017, EMNIST: an Extension of MNIST to Handwritten Letters")
public final class Emnist extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param pixels how the model sees them
   * @param dataDir folder of the files
   * @param split which characters, in which classes
   * @param registry finds model and partition
   */
  public Emnist(
      @ArgGroup Options options,
      @ArgGroup PixelOptions pixels,
      @Arg(
              name = "data-dir",
              help =
                  "folder of gzip.zip or of the split's four IDX files; unset:"
                      + " $GARRISON_DATA_DIR/emnist, else the user's cache folder, filled by"
                      + " download")
          Optional<Path> dataDir,
      @Arg(
              name = "split",
              value = "balanced",
              help =
                  "balanced, bymerge: 47 digits and letters, alike ones merged; byclass: all 62;"
                      + " letters: 26; digits, mnist: 10")
          EmnistSplit split,
      PluginRegistry registry) {
    super(
        "emnist", "mlp", options, registry, () -> pixels.of(new EmnistFiles(split).load(dataDir)));
  }
}
