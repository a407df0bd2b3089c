package dev.garrison.runner.optimizers;

import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** The server's update in signSGD and Signum: {@code x ← x·(1−η·λ) − η·sign(a)}, sign(±0) = 0. */
interface SignUpdate extends Optimizer {
  /** Returns λ. */
  float weightDecay();

  /** The same operations as in the graph, in the same order. */
  @Override
  default Optional<SignStep> signStep(float rate) {
    return Optional.of(new SignStep(1f - rate * weightDecay(), rate));
  }

  @Override
  default Op apply(Ops tf, Update update) {
    Operand<TFloat32> rate = update.learningRate();
    Operand<TFloat32> keep =
        tf.math.sub(tf.constant(1f), tf.math.mul(rate, tf.constant(weightDecay())));
    Operand<TFloat32> kept =
        tf.math.mul(tf.readVariableOp(update.parameters(), TFloat32.class), keep);
    Operand<TFloat32> moved = tf.math.sub(kept, tf.math.mul(rate, tf.math.sign(update.gradient())));
    return tf.assignVariableOp(update.parameters(), moved);
  }
}
