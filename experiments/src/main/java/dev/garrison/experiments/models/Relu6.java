package dev.garrison.experiments.models;

import dev.garrison.experiments.Pass;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** min(max(x, 0), 6) of every value. */
record Relu6() implements ElementwiseLayer {
  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    Ops tf = pass.tf();
    return tf.nn.relu6(input);
  }
}
