package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.FlowerFiles;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Photos of five kinds of flowers, read and prepared as those of {@link Imagenet}. Immutable, any
 * thread.
 */
@Plugin(
    name = "flowers",
    summary =
        "3,670 photos of five kinds of flowers, downloaded if not found, read while"
            + " training; default model resnet18")
public final class Flowers extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param dataDir folder of the photos
   * @param imageSize height and width of examples
   * @param registry finds model and partition
   */
  public Flowers(
      @ArgGroup ImagenetOptions options,
      @Arg(
              name = "data-dir",
              help =
                  "folder with flower_photos, flower_photos.tgz, or TF-Slim's TFRecord files;"
                      + " unset: $GARRISON_DATA_DIR/flowers if there is one, else the user's cache"
                      + " folder, filled by download (229 MB)")
          Optional<Path> dataDir,
      @Arg(
              name = "image-size",
              value = "224",
              min = 8,
              help = "height and width of the part of an image that a net gets")
          int imageSize,
      PluginRegistry registry) {
    super(
        "flowers",
        "resnet18",
        options.asOptions(),
        registry,
        () -> new FlowerFiles().load(dataDir, imageSize));
  }
}
