package dev.garrison.experiments.models;

import com.google.common.primitives.Longs;
import dev.garrison.experiments.Pass;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * One value for every window, channel by channel. With {@link Border#AROUND} the zeros take part:
 * they change no maximum where a rectifier comes just before or after.
 *
 * @param kind what the value is
 */
record Pool(Kind kind, Window window) implements Layer {
  /** What a value is of those in its window. */
  enum Kind {
    MAXIMUM,
    MEAN
  }

  @Override
  public Optional<List<Integer>> outputShape(List<Integer> input) {
    return input.size() == 3 ? window.outputShape(input, input.get(2)) : Optional.empty();
  }

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    Ops tf = pass.tf();
    Operand<TFloat32> images = window.padded(tf, input);
    List<Long> sides = List.of(1L, (long) window.height(), (long) window.width(), 1L);
    if (kind == Kind.MEAN) {
      return tf.nn.avgPool(images, sides, window.strides(), window.padding());
    }
    // tf.nn.maxPool builds MaxPoolV2, which TensorFlow does not hand to oneDNN
    return tf.scope()
        .opBuilder("MaxPool", "MaxPool")
        .addInput(images.asOutput())
        .setAttr("ksize", Longs.toArray(sides))
        .setAttr("strides", Longs.toArray(window.strides()))
        .setAttr("padding", window.padding())
        .build()
        .output(0);
  }
}
