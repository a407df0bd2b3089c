package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.nn.FusedBatchNorm;
import org.tensorflow.types.TFloat32;

/**
 * (x − mean) / √(variance + ε) · scale + bias for images, channel by channel. In training, mean and
 * variance are those of the batch, over all positions of all examples; in evaluation, their running
 * averages. Ioffe and Szegedy 2015, Batch Normalization.
 *
 * @param name of the layer
 * @param scaled whether there is a scale; without one it is 1
 * @param epsilon ε, above 0
 */
record BatchNormalization(String name, boolean scaled, float epsilon) implements Layer {
  /** With a scale, and PyTorch's ε. */
  static Layer of(String name) {
    return new BatchNormalization(name, true, 1e-5f);
  }

  @Override
  public Optional<List<Integer>> outputShape(List<Integer> input) {
    return input.size() == 3 ? Optional.of(input) : Optional.empty();
  }

  @Override
  public List<Weight> weights(List<Integer> input) {
    Weight bias = new Weight(name + "/bias", channels(input), Initializers.zeros());
    return scaled
        ? List.of(new Weight(name + "/scale", channels(input), Initializers.ones()), bias)
        : List.of(bias);
  }

  @Override
  public List<Weight> state(List<Integer> input) {
    return List.of(
        new Weight(name + "/mean", channels(input), Initializers.zeros()),
        new Weight(name + "/variance", channels(input), Initializers.ones()));
  }

  private static ImmutableList<Integer> channels(List<Integer> input) {
    return ImmutableList.of(input.get(2));
  }

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    Ops tf = pass.tf();
    Operand<TFloat32> scale =
        scaled ? pass.weight() : tf.fill(tf.array(shape.get(2)), tf.constant(1f));
    Operand<TFloat32> bias = pass.weight();
    FusedBatchNorm.Options small = FusedBatchNorm.epsilon(epsilon);
    if (!pass.isTraining()) {
      Operand<TFloat32> mean = pass.state();
      // An aggregate of what workers report may be below 0
      Operand<TFloat32> variance = tf.math.maximum(pass.state(), tf.constant(0f));
      return tf.nn
          .fusedBatchNorm(
              input, scale, bias, mean, variance, small, FusedBatchNorm.isTraining(false))
          .y();
    }
    Operand<TFloat32> none = tf.constant(new float[0]);
    FusedBatchNorm<TFloat32, TFloat32> normalized =
        tf.nn.fusedBatchNorm(input, scale, bias, none, none, small);
    // TensorFlow gives the unbiased variance here, and normalizes with the biased one
    pass.report(normalized.batchMean());
    pass.report(normalized.batchVariance());
    return normalized.y();
  }
}
