package dev.garrison.experiments.npz;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import java.util.Optional;

/** An array's examples in memory. Pixels of one byte stay one byte. Immutable, any thread. */
final class NpzDataset implements Dataset {
  private final DataShape shape;
  private final NpzLabels labels;
  private final int first;
  private final int size;

  // One of these two is empty
  private final byte[] bytes;
  private final float[] floats;

  /**
   * @param first index of the first example among the labels
   */
  NpzDataset(NpyArray inputs, NpzLabels labels, int first) {
    this.labels = labels;
    this.first = first;
    shape = new DataShape(inputs.rowShape(), labels.classes().size(), labels.perExample());
    size = inputs.rows();
    int width = inputs.rowSize();
    boolean small = bytesPerValue(inputs) == 1;
    bytes = new byte[small ? size * width : 0];
    floats = new float[small ? 0 : size * width];
    float[] row = new float[width];
    for (int index = 0; index < size; index++) {
      if (small) {
        inputs.read(row, 0);
        for (int k = 0; k < width; k++) {
          bytes[index * width + k] = (byte) (int) row[k];
        }
      } else {
        inputs.read(floats, index * width);
      }
    }
  }

  static int bytesPerValue(NpyArray inputs) {
    return inputs.type().size() == 1 && inputs.type().kind() != 'i' ? 1 : Float.BYTES;
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    int width = shape.features();
    float[] inputs = batch.inputs();
    for (int k = 0; k < width; k++) {
      inputs[slot * width + k] = value(index * width + k);
    }
    int targets = shape.targets();
    System.arraycopy(
        labels.values(), (first + index) * targets, batch.targets(), slot * targets, targets);
  }

  @Override
  public Optional<String> source(int index) {
    return Optional.of(Integer.toString(index));
  }

  /** For a sequence, the target at its last position. */
  @Override
  public float target(int index) {
    return labels.values()[(first + index + 1) * shape.targets() - 1];
  }

  @Override
  public DatasetFingerprint fingerprint() {
    Hasher contents = Hashing.murmur3_128().newHasher();
    for (int k = 0; k < bytes.length + floats.length; k++) {
      contents.putFloat(value(k));
    }
    for (int k = first * shape.targets(); k < (first + size) * shape.targets(); k++) {
      contents.putFloat(labels.values()[k]);
    }
    return DatasetFingerprint.of(this, labels.classes(), contents.hash());
  }

  private float value(int k) {
    return floats.length > 0 ? floats[k] : (float) Byte.toUnsignedInt(bytes[k]);
  }
}
