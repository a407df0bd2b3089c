package dev.garrison.experiments.objectives;

import dev.garrison.core.Plugin;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * How far the right class's output is from being 1 above all others; 0 from there on. Immutable,
 * any thread.
 */
@Plugin(
    name = "hinge",
    summary = "for classes: multiclass hinge loss with margin 1",
    paper = "Crammer and Singer 2001, On the Algorithmic Implementation of Multiclass SVMs")
public final class Hinge implements Objective {
  /** No arguments. */
  public Hinge() {}

  @Override
  public boolean isForClasses() {
    return true;
  }

  @Override
  public Operand<TFloat32> losses(
      Ops tf, int classes, Operand<TFloat32> outputs, Operand<TFloat32> targets) {
    Operand<TInt32> right = tf.dtypes.cast(targets, TInt32.class);
    // 0 for the right class, 1 for the others.
    Operand<TFloat32> margins =
        tf.oneHot(right, tf.constant(classes), tf.constant(0f), tf.constant(1f));
    Operand<TFloat32> isRight = tf.math.sub(tf.constant(1f), margins);
    Operand<TFloat32> own = tf.reduceSum(tf.math.mul(isRight, outputs), tf.constant(1));
    return tf.math.sub(tf.reduceMax(tf.math.add(outputs, margins), tf.constant(1)), own);
  }
}
