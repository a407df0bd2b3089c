package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableMap;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * The operands of an optimizer's update.
 *
 * @param parameters handle of the flat variable, shape [d]
 * @param slots handles of the slots by name, each of shape [d]
 * @param gradient the aggregated gradient, shape [d]
 * @param learningRate scalar
 * @param scalars the numbers of {@link Optimizer#scalars}, by name
 */
public record Update(
    Operand<? extends TType> parameters,
    ImmutableMap<String, Operand<? extends TType>> slots,
    Operand<TFloat32> gradient,
    Operand<TFloat32> learningRate,
    ImmutableMap<String, Operand<TFloat32>> scalars) {

  /** The handle of a slot that the optimizer declares. */
  public Operand<? extends TType> slot(String name) {
    return slots.get(name);
  }

  /** The gradient plus λx. */
  Operand<TFloat32> decayed(Ops tf, float decay) {
    return tf.math.add(
        gradient, tf.math.mul(tf.constant(decay), tf.readVariableOp(parameters, TFloat32.class)));
  }

  /** The same, but the last parameters keep their plain gradient. */
  Operand<TFloat32> decayed(Ops tf, float decay, int spared) {
    if (spared == 0) {
      return decayed(tf, decay);
    }
    Operand<TInt32> size = tf.size(gradient);
    Operand<TInt32> first = tf.math.maximum(tf.constant(0), tf.math.sub(size, tf.constant(spared)));
    Operand<TInt32> last = tf.expandDims(tf.range(first, size, tf.constant(1)), tf.constant(1));
    return tf.tensorScatterNdUpdate(decayed(tf, decay), last, tf.gatherNd(gradient, last));
  }

  /** A number that the optimizer declares. */
  public Operand<TFloat32> scalar(String name) {
    return scalars.get(name);
  }
}
