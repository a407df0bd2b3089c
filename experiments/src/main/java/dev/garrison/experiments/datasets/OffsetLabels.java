package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;

/**
 * Examples whose classes are counted from another number on. TF-Slim's ImageNet has 1001 classes,
 * of which none is class 0. Immutable, any thread.
 */
public final class OffsetLabels implements Dataset {
  private final Dataset data;
  private final int offset;
  private final DataShape shape;

  /**
   * @param data with classes
   * @param offset number of the class that becomes 0; no example is of a class below it
   */
  public OffsetLabels(Dataset data, int offset) {
    DataShape before = data.shape();
    if (before.classes() < offset + 2) {
      throw new IllegalArgumentException(
          "labels-offset: expected at most %d, since there are %d classes; got %d"
              .formatted(Math.max(0, before.classes() - 2), before.classes(), offset));
    }
    this.data = data;
    this.offset = offset;
    this.shape = new DataShape(before.input(), before.classes() - offset, before.targets());
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public Schema schema() {
    Schema before = data.schema();
    Label.Classes classes = (Label.Classes) before.label();
    return new Schema(
        before.inputs(),
        new Label.Classes(classes.name(), classes.names().subList(offset, classes.names().size())));
  }

  @Override
  public int size() {
    return data.size();
  }

  @Override
  public float target(int index) {
    return checked(data.target(index));
  }

  private float checked(float label) {
    if (label < offset) {
      throw new UserException(
          "labels-offset %d: there is an example of class %d".formatted(offset, (int) label));
    }
    return label - offset;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    Batch alone = new Batch(data.shape(), 1);
    data.read(index, alone, 0);
    copy(alone, batch, slot);
  }

  private void copy(Batch from, Batch to, int slot) {
    int features = shape.features();
    System.arraycopy(from.inputs(), 0, to.inputs(), slot * features, from.inputs().length);
    for (int i = 0; i < from.targets().length; i++) {
      to.targets()[slot * shape.targets() + i] = checked(from.targets()[i]);
    }
  }

  @Override
  public BatchStream stream(BatchPlan plan) {
    BatchStream stream = data.stream(plan);
    return new BatchStream() {
      private Batch before;

      @Override
      public void read(long number, Batch batch) {
        if (before == null || before.size() != batch.size()) {
          before = new Batch(data.shape(), batch.size());
        }
        stream.read(number, before);
        copy(before, batch, 0);
      }

      @Override
      public void close() {
        stream.close();
      }
    };
  }

  @Override
  public ImmutableList<String> problems(boolean thorough) {
    return data.problems(thorough);
  }
}
