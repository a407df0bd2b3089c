package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.SeededPlan;
import dev.garrison.experiments.images.FolderOptions;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Images that are decoded and prepared when they are wanted, batch by batch. Immutable, any thread.
 *
 * @param shape of examples: square, of three colours
 * @param augmented whether streams crop and mirror at random
 * @param resize how images get their size without augmentation
 */
record EncodedImageDataset(
    DataShape shape, EncodedImages images, boolean augmented, ImageInputs.Resize resize)
    implements Dataset {
  private static final int CHANNELS = 3;

  /**
   * Training images, augmented, and test images, which are not.
   *
   * @param classes number of classes
   * @param side height and width of examples
   * @param place file or folder of the images
   * @param options choose the augmentation and the resizing
   */
  static Split split(
      EncodedImages train,
      EncodedImages test,
      int classes,
      int side,
      Path place,
      FolderOptions options) {
    DataShape shape = shapeOf(side, classes);
    return new Split(
        new EncodedImageDataset(shape, train, options.augmented(), options.resize()),
        new EncodedImageDataset(shape, test, false, options.resize()),
        Optional.of(place));
  }

  static DataShape shapeOf(int side, int classes) {
    return new DataShape(ImmutableList.of(side, side, CHANNELS), classes);
  }

  @Override
  public Schema schema() {
    int side = shape.input().get(0);
    ImmutableList<String> names = images.classNames();
    return new Schema(
        new ImageInputs(side, side, ImageOps.SCALING, resize, false),
        names.size() == shape.classes() ? new Label.Classes("label", names) : Label.of(shape));
  }

  @Override
  public SchemaAnnotations annotations() {
    return SchemaAnnotations.NONE.withDisplayedImages(images.displayed());
  }

  @Override
  public int size() {
    return images.size();
  }

  @Override
  public BatchStream stream(BatchPlan plan) {
    return open(plan, augmented);
  }

  private BatchStream open(BatchPlan plan, boolean augment) {
    return ImageCache.SHARED.stream(
        images, plan, Framing.of(resize, augment), shape.input().get(0));
  }

  /** May build a pipeline for this one image: streams are for reading many. */
  @Override
  public void read(int index, Batch batch, int slot) {
    Batch alone = new Batch(shape, 1);
    try (BatchStream stream = open(SeededPlan.single(position -> index), false)) {
      stream.read(0, alone);
    }
    System.arraycopy(alone.inputs(), 0, batch.inputs(), slot * shape.features(), shape.features());
    batch.targets()[slot] = alone.targets()[0];
  }

  @Override
  public OptionalLong splitKey(int index) {
    return images.splitKey(index);
  }

  @Override
  public float target(int index) {
    return images.label(index);
  }

  @Override
  public Optional<String> source(int index) {
    return Optional.of(images.file(index));
  }

  @Override
  public ImmutableList<String> problems(boolean thorough) {
    return thorough ? ImageStream.check(images, shape.input().get(0)) : images.problems();
  }

  @Override
  public DatasetFingerprint fingerprint() {
    return DatasetFingerprint.of(this, images.classNames(), images.contents());
  }
}
