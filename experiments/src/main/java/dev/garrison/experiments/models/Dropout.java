package dev.garrison.experiments.models;

import dev.garrison.experiments.Pass;
import java.util.List;
import java.util.OptionalInt;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.random.StatelessRandomUniform;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * In training every value is kept with probability 1 − rate and then divided by 1 − rate, else zero
 * (a value that is not finite gives one that is not finite): the expectation is the value.
 * Elsewhere nothing happens. Srivastava, Hinton, Krizhevsky, Sutskever and Salakhutdinov 2014.
 *
 * @param rate probability with which a value is dropped, in (0, 1)
 * @param wholeChannels whether a channel of an image is dropped as one
 * @param frozen seed of a mask that never changes; empty for a new mask in each gradient
 */
record Dropout(float rate, boolean wholeChannels, OptionalInt frozen) implements ElementwiseLayer {
  Dropout(float rate, boolean wholeChannels) {
    this(rate, wholeChannels, OptionalInt.empty());
  }

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    if (!pass.isTraining()) {
      return input;
    }
    Ops tf = pass.tf();
    Operand<TFloat32> drawn =
        StatelessRandomUniform.create(
            tf.scope(),
            drawn(tf, input, shape),
            frozen.isPresent() ? tf.array((long) frozen.getAsInt(), number) : pass.seed(number),
            TFloat32.class);
    Operand<TFloat32> kept =
        tf.dtypes.cast(tf.math.greaterEqual(drawn, tf.constant(rate)), TFloat32.class);
    return tf.math.mul(input, tf.math.mul(kept, tf.constant(1 / (1 - rate))));
  }

  /** Shape of the numbers drawn, one for all that are dropped together. */
  private Operand<TInt32> drawn(Ops tf, Operand<TFloat32> input, List<Integer> shape) {
    if (!wholeChannels) {
      return tf.shape(input);
    }
    Operand<TInt32> batch = tf.slice(tf.shape(input), tf.array(0), tf.array(1));
    return tf.concat(List.of(batch, tf.array(1, 1, shape.get(2))), tf.constant(0));
  }
}
