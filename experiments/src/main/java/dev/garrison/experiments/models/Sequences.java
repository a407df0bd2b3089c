package dev.garrison.experiments.models;

import dev.garrison.core.DataShape;
import dev.garrison.experiments.Pass;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** What models of sequences share. */
final class Sequences {
  private Sequences() {}

  /** Whether these are sequences of class numbers, with a target at every position. */
  static boolean areIn(DataShape data) {
    return data.isClassification()
        && data.input().size() == 1
        && data.input().get(0) == data.targets();
  }

  /**
   * Looks up a vector for every position.
   *
   * @param inputs class numbers, shape [batch, length]. A Byzantine worker's may be others: they
   *     are moved into the range
   * @param table shape [classes, width]
   * @return shape [batch, length, width]
   */
  static Operand<TFloat32> embed(
      Pass pass, DataShape data, Operand<TFloat32> inputs, Operand<TFloat32> table) {
    Ops tf = pass.tf();
    // TFLite has no ClipByValue
    Operand<TFloat32> inRange =
        tf.select(
            tf.math.greater(inputs, tf.constant(0f)),
            tf.math.minimum(inputs, tf.constant((float) data.classes() - 1)),
            tf.constant(0f));
    Operand<TInt32> numbers = tf.dtypes.cast(inRange, TInt32.class);
    return tf.gather(table, numbers, tf.constant(0));
  }

  /**
   * Multiplies every position by a matrix.
   *
   * @param values shape [batch, length, from]
   * @param matrix shape [from, to]
   */
  static Operand<TFloat32> project(
      Ops tf, Operand<TFloat32> values, Operand<TFloat32> matrix, int length, int from, int to) {
    Operand<TFloat32> rows = tf.reshape(values, tf.array(-1, from));
    return tf.reshape(tf.linalg.matMul(rows, matrix), tf.array(-1, length, to));
  }
}
