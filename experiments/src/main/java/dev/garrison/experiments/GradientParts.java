package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Concat;
import org.tensorflow.types.TFloat32;

/**
 * Finds the vectors that a flat gradient is joined from. Fetching those saves TensorFlow a copy of
 * the whole gradient.
 */
final class GradientParts {
  /** Joining shorter vectors costs less than fetching each. */
  static final int LONG = 1 << 14;

  private GradientParts() {}

  /**
   * Returns vectors that follow each other in the gradient, and together make all of it.
   *
   * @param gradient shape [d]
   */
  static ImmutableList<Output<?>> of(Ops tf, Operand<TFloat32> gradient) {
    GraphOperation joined = (GraphOperation) gradient.op();
    if (!joined.type().equals(Concat.OP_NAME)) {
      return ImmutableList.of(gradient.asOutput());
    }
    ImmutableList.Builder<Output<?>> parts = ImmutableList.builder();
    List<Operand<TFloat32>> waiting = new ArrayList<>();
    // The last input is the axis
    for (Operand<?> input : joined.inputs().subList(0, joined.numInputs() - 1)) {
      Operand<TFloat32> piece = input.asOutput().expect(TFloat32.class);
      if (piece.shape().size() == 0) {
        continue;
      }
      if (piece.shape().size() < LONG) {
        waiting.add(piece);
      } else {
        join(tf, waiting, parts);
        // A session refuses to fetch one output twice
        parts.add(tf.identity(piece).asOutput());
      }
    }
    join(tf, waiting, parts);
    return parts.build();
  }

  private static void join(
      Ops tf, List<Operand<TFloat32>> waiting, ImmutableList.Builder<Output<?>> parts) {
    if (!waiting.isEmpty()) {
      parts.add(
          (waiting.size() == 1 ? tf.identity(waiting.get(0)) : tf.concat(waiting, tf.constant(0)))
              .asOutput());
      waiting.clear();
    }
  }
}
