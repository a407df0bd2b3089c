package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;

/**
 * A full connection with bias. The input is flattened.
 *
 * @param transposed whether the kernel is [units, features] and not [features, units]
 */
record Dense(String name, int units, boolean rectified, WeightInit start, boolean transposed)
    implements Layer {

  @Override
  public Optional<List<Integer>> outputShape(List<Integer> input) {
    return Optional.of(List.of(units));
  }

  @Override
  public List<Weight> weights(List<Integer> input) {
    int features = size(input);
    return List.of(
        new Weight(
            name + "/kernel",
            transposed ? ImmutableList.of(units, features) : ImmutableList.of(features, units),
            start.kernel(features, units, rectified)),
        new Weight(name + "/bias", ImmutableList.of(units), start.bias(features)));
  }

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    Ops tf = pass.tf();
    Operand<TFloat32> flat =
        shape.size() == 1 ? input : tf.reshape(input, tf.array(-1, size(shape)));
    return tf.nn.biasAdd(
        tf.linalg.matMul(flat, start.kernel(pass), MatMul.transposeB(transposed)),
        start.bias(pass));
  }

  private static int size(List<Integer> shape) {
    return shape.stream().reduce(1, Math::multiplyExact);
  }
}
