package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The sum of what two paths make of the same input.
 *
 * @param path some layers
 * @param shortcut layers that give the same shape, or none
 */
record Sum(Layers path, Layers shortcut) implements Layer {
  @Override
  public Optional<List<Integer>> outputShape(List<Integer> input) {
    return path.outputShape(input).filter(shape -> shortcut.outputShape(input).isPresent());
  }

  @Override
  public List<Weight> weights(List<Integer> input) {
    return ImmutableList.copyOf(Iterables.concat(path.weights(input), shortcut.weights(input)));
  }

  @Override
  public List<Weight> state(List<Integer> input) {
    return ImmutableList.copyOf(Iterables.concat(path.state(input), shortcut.state(input)));
  }

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    Ops tf = pass.tf();
    Operand<TFloat32> changed = path.outputs(pass, input, shape, Layers.first(number, 0));
    Operand<TFloat32> kept = shortcut.outputs(pass, input, shape, Layers.first(number, 1));
    return tf.math.add(changed, kept);
  }
}
