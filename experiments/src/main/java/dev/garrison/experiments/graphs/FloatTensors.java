package dev.garrison.experiments.graphs;

import org.tensorflow.Tensor;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.types.TFloat32;

/** Copies floats into and out of tensors. */
public final class FloatTensors {
  private FloatTensors() {}

  /** A tensor of the values from an offset on; the caller closes it. */
  public static TFloat32 of(Shape shape, float[] values, int from) {
    TFloat32 tensor = TFloat32.tensorOf(shape);
    tensor.asRawTensor().data().asFloats().write(values, from, Math.toIntExact(shape.size()));
    return tensor;
  }

  /** Returns a copy of all values. */
  public static float[] values(Tensor tensor) {
    float[] values = new float[Math.toIntExact(tensor.size())];
    tensor.asRawTensor().data().asFloats().read(values);
    return values;
  }
}
