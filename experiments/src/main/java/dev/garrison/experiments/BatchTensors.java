package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.FloatDataBuffer;
import org.tensorflow.types.TFloat32;

/**
 * Input and target tensors of one batch size, written anew for each batch. One thread at a time.
 */
final class BatchTensors implements AutoCloseable {
  private final DataShape data;
  private final int size;
  private final TFloat32 inputs;
  private final TFloat32 targets;
  private final FloatDataBuffer inputValues;
  private final FloatDataBuffer targetValues;

  BatchTensors(DataShape data, int size) {
    this.data = data;
    this.size = size;
    inputs = TFloat32.tensorOf(ModelGraph.inputShape(data).tail().prepend(size));
    targets = TFloat32.tensorOf(Shape.of((long) size * data.targets()));
    inputValues = inputs.asRawTensor().data().asFloats();
    targetValues = targets.asRawTensor().data().asFloats();
  }

  /** Copies a batch in. */
  void set(Batch batch) {
    check(batch, data, size);
    inputValues.write(batch.inputs());
    targetValues.write(batch.targets());
  }

  /** Copies some examples of a batch of any size to the first places. */
  void set(Batch batch, int from, int count) {
    check(batch, data, batch.size());
    inputValues.write(batch.inputs(), from * data.features(), count * data.features());
    targetValues.write(batch.targets(), from * data.targets(), count * data.targets());
  }

  TFloat32 inputs() {
    return inputs;
  }

  TFloat32 targets() {
    return targets;
  }

  @Override
  public void close() {
    inputs.close();
    targets.close();
  }

  /** Refuses a batch of another shape or size. */
  static void check(Batch batch, DataShape data, int size) {
    if (batch.size() != size || !batch.shape().equals(data)) {
      throw new IllegalArgumentException(
          "batch: expected %d examples of %s, got %d of %s"
              .formatted(size, data, batch.size(), batch.shape()));
    }
  }
}
