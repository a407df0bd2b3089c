package dev.garrison.experiments.models;

import dev.garrison.experiments.Pass;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** A function without weights that is applied to every value. */
enum Activation implements ElementwiseLayer {
  /** Computes max(x, 0). */
  RELU,

  /** Computes min(max(x, 0), 6). */
  RELU6;

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    Ops tf = pass.tf();
    return this == RELU ? tf.nn.relu(input) : tf.nn.relu6(input);
  }
}
