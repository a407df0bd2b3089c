package dev.garrison.experiments.npz;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import java.util.List;
import java.util.Optional;

/** Arrays that are scaled as they are read. Immutable, any thread. */
final class ScaledArrays implements Dataset {
  private final Dataset raw;
  private final Schema schema;
  private final DataShape shape;
  private final Scaling[] inputs;
  private final Scaling target;

  /** The scalings of the inputs repeat along an example. */
  ScaledArrays(Dataset raw, Schema schema, List<Scaling> inputs) {
    this.raw = raw;
    this.schema = schema;
    this.shape = schema.shape();
    this.inputs = inputs.toArray(Scaling[]::new);
    this.target = schema.label() instanceof Label.Value value ? value.scaling() : Scaling.NONE;
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public Schema schema() {
    return schema;
  }

  @Override
  public int size() {
    return raw.size();
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    raw.read(index, batch, slot);
    float[] values = batch.inputs();
    int width = shape.features();
    for (int at = slot * width; at < (slot + 1) * width; at += inputs.length) {
      for (int k = 0; k < inputs.length; k++) {
        values[at + k] = inputs[k].apply(values[at + k]);
      }
    }
    batch.targets()[slot] = target(index);
  }

  @Override
  public float target(int index) {
    return target.apply(raw.target(index));
  }

  @Override
  public Optional<String> source(int index) {
    return raw.source(index);
  }

  @Override
  public DatasetFingerprint fingerprint() {
    return raw.fingerprint();
  }
}
