package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Images that are decoded and prepared when they are wanted, batch by batch. Immutable, any thread.
 */
final class EncodedImageDataset implements Dataset {
  private static final int CHANNELS = 3;

  private final DataShape shape;
  private final EncodedImages images;
  private final boolean augmented;

  /**
   * @param shape of examples: square, of three colours
   * @param augmented whether streams crop and mirror at random, or take the middle
   */
  EncodedImageDataset(DataShape shape, EncodedImages images, boolean augmented) {
    this.shape = shape;
    this.images = images;
    this.augmented = augmented;
  }

  /**
   * Training images, augmented, and test images, which are not.
   *
   * @param classes number of classes
   * @param side height and width of examples
   * @param place file or folder of the images
   */
  static Split split(EncodedImages train, EncodedImages test, int classes, int side, Path place) {
    return split(train, test, classes, side, place, true);
  }

  /** The same, with or without augmentation. */
  static Split split(
      EncodedImages train,
      EncodedImages test,
      int classes,
      int side,
      Path place,
      boolean augmented) {
    DataShape shape = new DataShape(ImmutableList.of(side, side, CHANNELS), classes);
    return new Split(
        new EncodedImageDataset(shape, train, augmented),
        new EncodedImageDataset(shape, test, false),
        Optional.of(place));
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public Schema schema() {
    int side = shape.input().get(0);
    ImmutableList<String> names = images.classNames();
    return new Schema(
        new ImageInputs(side, side, ImageOps.SCALING, ImageInputs.Resize.CENTER_CROP, false),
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
    return new ImageStream(images, plan, augmented);
  }

  /** Builds a pipeline for this one image: streams are for reading many. */
  @Override
  public void read(int index, Batch batch, int slot) {
    Batch alone = new Batch(shape, 1);
    try (BatchStream stream = new ImageStream(images, new Always(index), false)) {
      stream.read(0, alone);
    }
    System.arraycopy(alone.inputs(), 0, batch.inputs(), slot * shape.features(), shape.features());
    batch.targets()[slot] = alone.targets()[0];
  }

  /** One batch of one image over and over. */
  private record Always(int index) implements BatchPlan {
    @Override
    public long count() {
      return 1;
    }

    @Override
    public void examples(long number, int[] indices) {
      Arrays.fill(indices, index);
    }

    @Override
    public Seed seed(long number) {
      return new Seed(0);
    }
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
