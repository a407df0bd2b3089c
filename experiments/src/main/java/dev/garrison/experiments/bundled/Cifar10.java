package dev.garrison.experiments.bundled;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CifarFiles;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Path;
import java.util.Optional;

/** Small photographs of ten kinds of things, from files or downloaded. Immutable, any thread. */
@Plugin(
    name = "cifar10",
    summary = "32x32 colour photographs in ten classes, downloaded if not found; default model cnn",
    paper = "Krizhevsky 2009, Learning Multiple Layers of Features from Tiny Images")
public final class Cifar10 extends DatasetExperiment {
  /** How {@code data-dir} is explained. */
  static final String DATA_DIR =
      "folder of the binary version's archive, of its files, or of TFRecord files; unset: the"
          + " experiment's folder in $GARRISON_DATA_DIR, else the user's cache folder, filled by"
          + " download";

  /**
   * @param options the user's choices
   * @param images how images are prepared
   * @param dataDir folder of the files
   * @param registry finds model and partition
   */
  public Cifar10(
      @ArgGroup Options options,
      @ArgGroup ImageOptions images,
      @Arg(name = "data-dir", help = DATA_DIR) Optional<Path> dataDir,
      PluginRegistry registry) {
    super(
        "cifar10",
        "cnn",
        options,
        registry,
        () -> CifarFiles.of10().load(dataDir, images.choices()));
  }

  @Override
  public Schema schema() {
    return schemaOf(test());
  }

  static Schema schemaOf(Dataset test) {
    return new Schema(
        test.schema().inputs(),
        new Label.Classes(
            "label",
            ImmutableList.of(
                "airplane",
                "automobile",
                "bird",
                "cat",
                "deer",
                "dog",
                "frog",
                "horse",
                "ship",
                "truck")));
  }
}
