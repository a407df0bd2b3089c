package dev.garrison.experiments.datasets;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Labelled images, kept as the bytes they were made of and read as values in [0, 1]: a quarter of
 * the memory of floats. Immutable, any thread.
 */
public final class ImageDataset implements Dataset {
  private static final int LEVELS = 256;

  private final DataShape shape;
  private final byte[] pixels;
  private final byte[] labels;
  private final float[] values = new float[LEVELS];

  /** Each run of a batch asks for it several times. */
  private final Supplier<DatasetFingerprint> fingerprint = Suppliers.memoize(this::hash);

  private Scaling scaling = Scaling.NONE;

  /**
   * Takes the arrays over; the caller no longer writes to them.
   *
   * @param shape of each image, a classification
   * @param pixels image after image, row-major, unsigned
   * @param labels class numbers, one per image
   */
  public ImageDataset(DataShape shape, byte[] pixels, byte[] labels) {
    checkArgument(
        labels.length > 0 && pixels.length == (long) labels.length * shape.features(),
        "pixels: expected %s for each of at least 1 label, got %s pixels and %s labels",
        shape.features(),
        pixels.length,
        labels.length);
    for (int i = 0; i < labels.length; i++) {
      if ((labels[i] & 0xff) >= shape.classes()) {
        throw new IllegalArgumentException(
            "labels[%d]: expected 0 to %d, got %d"
                .formatted(i, shape.classes() - 1, labels[i] & 0xff));
      }
    }
    this.shape = shape;
    this.pixels = pixels;
    this.labels = labels;
    for (int level = 0; level < LEVELS; level++) {
      values[level] = level / 255f;
    }
  }

  /**
   * The same images, read as other values.
   *
   * @param mean taken off every value in [0, 1]
   * @param std what the rest is divided by, more than 0
   */
  public ImageDataset scaled(double mean, double std) {
    ImageDataset scaled = new ImageDataset(shape, pixels, labels);
    scaled.scaling = new Scaling(mean, std);
    for (int level = 0; level < LEVELS; level++) {
      scaled.values[level] = (float) ((level / 255.0 - mean) / std);
    }
    return scaled;
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public Schema schema() {
    List<Integer> sizes = shape.input();
    // Pixels without an axis for channels are arrays, which their user scales
    return sizes.size() != 3
        ? Schema.of(shape)
        : new Schema(
            new ImageInputs(
                sizes.get(0),
                sizes.get(1),
                ImmutableList.copyOf(Collections.nCopies(sizes.get(2), scaling)),
                ImageInputs.Resize.NONE,
                false),
            Label.of(shape));
  }

  @Override
  public int size() {
    return labels.length;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    int features = shape.features();
    float[] inputs = batch.inputs();
    for (int k = 0; k < features; k++) {
      inputs[slot * features + k] = values[pixels[index * features + k] & 0xff];
    }
    batch.targets()[slot] = target(index);
  }

  /** Gathers a batch's bytes before it converts them, so that the waits for memory overlap. */
  @Override
  public BatchStream stream(BatchPlan plan) {
    return new BatchStream() {
      private int[] indices = {};
      private byte[] gathered = {};

      @Override
      public void read(long number, Batch batch) {
        int features = shape.features();
        if (indices.length != batch.size()) {
          indices = new int[batch.size()];
          gathered = new byte[batch.size() * features];
        }
        plan.examples(number, indices);
        for (int slot = 0; slot < indices.length; slot++) {
          batch.targets()[slot] = target(indices[slot]);
        }
        for (int slot = 0; slot < indices.length; slot++) {
          System.arraycopy(pixels, indices[slot] * features, gathered, slot * features, features);
        }
        convert(gathered, batch.inputs());
      }
    };
  }

  /** With offsets into the arrays, this loop would take twice as long. */
  private void convert(byte[] levels, float[] out) {
    // Vectors would be a little faster, but take thousands of steps to repay their compilation
    float[] table = values;
    for (int k = 0; k < levels.length; k++) {
      out[k] = table[levels[k] & 0xff];
    }
  }

  @Override
  public float target(int index) {
    return labels[index] & 0xff;
  }

  @Override
  public DatasetFingerprint fingerprint() {
    return fingerprint.get();
  }

  private DatasetFingerprint hash() {
    return DatasetFingerprint.of(this, List.of(), Hashing.murmur3_128().hashBytes(pixels));
  }
}
