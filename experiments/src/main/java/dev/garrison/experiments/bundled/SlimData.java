package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.datasets.SlimFiles;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Any images in TFRecord files as TF-Slim's scripts write them, read and prepared as those of
 * {@link Imagenet}. Immutable, any thread.
 */
@Plugin(
    name = "slim-data",
    summary =
        "images in TFRecord files as TF-Slim writes them, read while training; default"
            + " model resnet18")
public final class SlimData extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param dataDir folder of the files
   * @param imageSize height and width of examples
   * @param testSplit part for tests
   * @param augment whether training images are changed at random
   * @param registry finds model and partition
   */
  @Internal
  public SlimData(
      @ArgGroup ImagenetOptions options,
      @Arg(
              name = "data-dir",
              help =
                  "folder with NAME_train*.tfrecord, NAME_test*.tfrecord or"
                      + " NAME_validation*.tfrecord, and labels.txt if classes have names")
          Path dataDir,
      @Arg(
              name = "image-size",
              value = "224",
              min = 8,
              help = "height and width of the part of an image that a net gets")
          int imageSize,
      @Arg(
              name = "test-split",
              help = "the part that is for tests, as files are named; unset: test, else validation")
          Optional<String> testSplit,
      @Arg(
              name = "augment",
              value = "none",
              earlier = "standard",
              help =
                  "standard: training images are cropped and mirrored at random; none: they are not")
          ImageOptions.Augment augment,
      PluginRegistry registry) {
    super(
        "slim-data",
        "resnet18",
        options.asOptions(),
        registry,
        () ->
            SlimFiles.load(
                "slim-data",
                dataDir,
                imageSize,
                testSplit,
                augment == ImageOptions.Augment.STANDARD));
  }
}
