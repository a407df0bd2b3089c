package dev.garrison.experiments.datasets;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import java.util.List;

/** Examples kept as the values they are read as. Immutable, any thread. */
public final class TableDataset implements Dataset {
  private final DataShape shape;
  private final float[] inputs;
  private final float[] targets;

  /**
   * Takes the arrays over; the caller no longer writes to them.
   *
   * @param shape of each example
   * @param inputs example after example
   * @param targets one per example
   */
  public TableDataset(DataShape shape, float[] inputs, float[] targets) {
    checkArgument(
        targets.length > 0 && inputs.length == (long) targets.length * shape.features(),
        "inputs: expected %s for each of at least 1 target, got %s inputs and %s targets",
        shape.features(),
        inputs.length,
        targets.length);
    this.shape = shape;
    this.inputs = inputs;
    this.targets = targets;
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public int size() {
    return targets.length;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    int features = shape.features();
    System.arraycopy(inputs, index * features, batch.inputs(), slot * features, features);
    batch.targets()[slot] = targets[index];
  }

  @Override
  public float target(int index) {
    return targets[index];
  }

  @Override
  public DatasetFingerprint fingerprint() {
    Hasher contents = Hashing.murmur3_128().newHasher();
    for (float value : inputs) {
      contents.putFloat(value);
    }
    return DatasetFingerprint.of(this, List.of(), contents.hash());
  }
}
