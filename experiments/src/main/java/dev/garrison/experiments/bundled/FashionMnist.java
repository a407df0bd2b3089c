package dev.garrison.experiments.bundled;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.MnistFiles;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Path;
import java.util.Optional;

/** Pieces of clothing in MNIST's format, from files or downloaded. Immutable, any thread. */
@Plugin(
    name = "fashion-mnist",
    summary = "28x28 images of clothes in ten classes, downloaded if not found; default model mlp",
    paper =
        "Xiao et al. 2017, Fashion-MNIST: a Novel Image Dataset for Benchmarking Machine Learning"
            + " Algorithms")
public final class FashionMnist extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param pixels how the model sees them
   * @param dataDir folder of the four files
   * @param registry finds model and partition
   */
  public FashionMnist(
      @ArgGroup Options options,
      @ArgGroup PixelOptions pixels,
      @Arg(
              name = "data-dir",
              help =
                  "folder of the four IDX files; unset: $GARRISON_DATA_DIR/fashion-mnist, else"
                      + " where Debian's package dataset-fashion-mnist puts them, else the user's"
                      + " cache folder, filled by download")
          Optional<Path> dataDir,
      PluginRegistry registry) {
    super(
        "fashion-mnist",
        "mlp",
        options,
        registry,
        () -> pixels.of(MnistFiles.ofFashion().load(dataDir)));
  }

  @Override
  public Schema schema() {
    return new Schema(
        test().schema().inputs(),
        new Label.Classes(
            "label",
            ImmutableList.of(
                "T-shirt/top",
                "Trouser",
                "Pullover",
                "Dress",
                "Coat",
                "Sandal",
                "Shirt",
                "Sneaker",
                "Bag",
                "Ankle boot")));
  }
}
