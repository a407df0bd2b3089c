package dev.garrison.experiments.objectives;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * Half the square of an error up to delta; beyond, it grows in a straight line, so that single
 * examples far off count less. Immutable, any thread.
 */
@Plugin(
    name = "huber",
    summary = "for real values: half the square of small errors, a straight line beyond",
    paper = "Huber 1964, Robust Estimation of a Location Parameter")
public final class Huber implements Objective {
  private final float delta;

  /**
   * @param delta error from which on the loss is a straight line
   */
  public Huber(
      @Arg(name = "delta", value = "1", min = 1e-6, help = "error beyond which the loss is linear")
          float delta) {
    this.delta = delta;
  }

  @Override
  public boolean isForClasses() {
    return false;
  }

  @Override
  public Operand<TFloat32> losses(
      Ops tf, int classes, Operand<TFloat32> outputs, Operand<TFloat32> targets) {
    Operand<TFloat32> error = tf.math.abs(tf.math.sub(outputs, targets));
    Operand<TFloat32> near = tf.math.minimum(error, tf.constant(delta));
    return tf.math.mul(near, tf.math.sub(error, tf.math.mul(tf.constant(0.5f), near)));
  }
}
