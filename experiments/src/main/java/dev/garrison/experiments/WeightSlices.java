package dev.garrison.experiments;

import com.google.common.primitives.Ints;
import dev.garrison.experiments.gradients.Backpropagation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * A flat vector, cut into a model's weights. TensorFlow shares the memory of a slice whose two ends
 * are at multiples of 64 bytes, and copies the others. A split would copy all weights if one of
 * them did not fit. One thread, while the graph is built.
 */
final class WeightSlices {
  private final Ops tf;
  private final List<Operand<TFloat32>> slices = new ArrayList<>();
  private final List<Operand<TFloat32>> shaped = new ArrayList<>();

  /**
   * @param flat shape [d], the weights one after the other
   */
  WeightSlices(Ops tf, Operand<TFloat32> flat, List<Weight> weights) {
    this.tf = tf;
    int from = 0;
    for (Weight weight : weights) {
      Operand<TFloat32> slice = tf.slice(flat, tf.array(from), tf.array(weight.size()));
      slices.add(slice);
      shaped.add(
          weight.shape().size() == 1
              ? slice
              : tf.reshape(slice, tf.constant(Ints.toArray(weight.shape()))));
      from += weight.size();
    }
  }

  /** Each weight in its own shape. */
  List<Operand<TFloat32>> weights() {
    return shaped;
  }

  /**
   * The gradient by the flat vector, shape [d]. It is zero for weights that the loss does not use,
   * or uses behind a stopped gradient.
   *
   * @param loss a scalar
   */
  Operand<TFloat32> gradient(Operand<TFloat32> loss) {
    List<Optional<Output<?>>> slopes = Backpropagation.of(tf, loss, slices);
    List<Operand<TFloat32>> parts = new ArrayList<>();
    for (int k = 0; k < slices.size(); k++) {
      parts.add(
          slopes.get(k).isPresent()
              ? slopes.get(k).get().expect(TFloat32.class)
              : tf.zerosLike(slices.get(k)));
    }
    return parts.size() == 1 ? parts.get(0) : tf.concat(parts, tf.constant(0));
  }
}
