package dev.garrison.experiments.gradients;

import dev.garrison.core.UserException;
import java.util.List;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Stack;
import org.tensorflow.op.nn.Conv2d;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TNumber;

/**
 * The gradients of a dilated convolution with channels last. On processors, only TensorFlow's
 * forward kernel can dilate, so both are written as forward convolutions. Sizes are vectors of a
 * height and a width. Not thread-safe.
 */
final class DilatedConvolution {
  private final Ops tf;
  private final Operand<TNumber> images;
  private final Operand<TNumber> filter;
  private final Operand<TNumber> gradient;
  private final List<Long> strides;
  private final List<Long> dilations;

  /** The distance from the filter's first tap to its last. */
  private final Operand<TInt32> span;

  private final Operand<TInt32> paddingBefore;
  private final Operand<TInt32> paddingAfter;

  DilatedConvolution(Ops tf, GraphOperation op, Operand<TNumber> gradient) {
    this.tf = tf;
    this.gradient = gradient;
    images = op.input(0).op().output(op.input(0).index());
    filter = op.input(1).op().output(op.input(1).index());
    if (filter.shape().get(2) > 0 && images.shape().get(3) > filter.shape().get(2)) {
      throw new UserException(
          "TensorFlow has no gradient of Conv2D with both groups and dilations; convolve each group by itself, and use tf.concat");
    }
    strides = numbers(op, "strides");
    dilations = numbers(op, "dilations");
    span = lastPosition(sizes(filter, 0), dilations);
    Operand<TInt32> read =
        tf.math.add(tf.math.add(lastPosition(sizes(gradient, 1), strides), span), tf.constant(1));
    Operand<TInt32> padding = tf.math.maximum(tf.math.sub(read, sizes(images, 1)), tf.constant(0));
    paddingBefore =
        switch (op.attributes().getAttrString("padding")) {
          case "SAME" -> tf.math.floorDiv(padding, tf.constant(2));
          case "EXPLICIT" -> pair(numbers(op, "explicit_paddings"), 2, 4);
          default -> tf.array(0, 0);
        };
    paddingAfter = tf.math.maximum(tf.math.sub(padding, paddingBefore), tf.constant(0));
  }

  /**
   * Returns the gradients by the images and by the filter. The reshapes restore their static
   * shapes.
   */
  List<Operand<?>> gradients() {
    return List.of(
        tf.reshape(byImages(), tf.shape(images)), tf.reshape(byFilter(), tf.shape(filter)));
  }

  /** Convolves the gradient with the mirrored filter, whose two axes of channels change places. */
  private Operand<TNumber> byImages() {
    Operand<TNumber> window =
        tf.slice(
            pad(spreadByStrides(), span, span),
            allAxes(paddingBefore, 0),
            allAxes(tf.math.add(sizes(images, 1), span), -1));
    return tf.nn.conv2d(
        window,
        transpose(tf.reverse(filter, tf.array(0, 1)), 0, 1, 3, 2),
        List.of(1L, 1L, 1L, 1L),
        "VALID",
        Conv2d.dilations(dilations));
  }

  /** Puts zeros into the gradient at the positions that the strides skip. */
  private Operand<TNumber> spreadByStrides() {
    int down = strides.get(1).intValue();
    int across = strides.get(2).intValue();
    Operand<TNumber> blocks =
        tf.expandDims(tf.expandDims(gradient, tf.constant(3)), tf.constant(2));
    int[][] gaps = {{0, 0}, {0, 0}, {0, down - 1}, {0, 0}, {0, across - 1}, {0, 0}};
    return tf.reshape(
        tf.pad(blocks, tf.constant(gaps), zero()),
        tf.math.mul(tf.shape(gradient), tf.array(1, down, across, 1)));
  }

  /** Convolves the images with the gradient. Examples act as channels, and dilations as strides. */
  private Operand<TNumber> byFilter() {
    Operand<TNumber> taps =
        tf.nn.conv2d(
            transpose(pad(images, paddingBefore, paddingAfter), 3, 1, 2, 0),
            transpose(gradient, 1, 2, 0, 3),
            /* strides= */ dilations,
            "VALID",
            Conv2d.dilations(strides));
    return tf.slice(transpose(taps, 1, 2, 0, 3), tf.array(0, 0, 0, 0), tf.shape(filter));
  }

  private Operand<TNumber> pad(
      Operand<TNumber> values, Operand<TInt32> before, Operand<TInt32> after) {
    return tf.pad(
        values, tf.stack(List.of(allAxes(before, 0), allAxes(after, 0)), Stack.axis(1L)), zero());
  }

  private Operand<TNumber> zero() {
    return tf.dtypes.cast(tf.constant(0), images.type());
  }

  private Operand<TNumber> transpose(Operand<TNumber> values, int... axes) {
    return tf.linalg.transpose(values, tf.constant(axes));
  }

  /** Adds a value for the axes of examples and channels. */
  private Operand<TInt32> allAxes(Operand<TInt32> spatial, int other) {
    return tf.concat(List.of(tf.array(other), spatial, tf.array(other)), tf.constant(0));
  }

  private Operand<TInt32> sizes(Operand<TNumber> values, int firstAxis) {
    return tf.slice(tf.shape(values), tf.array(firstAxis), tf.array(2));
  }

  private Operand<TInt32> lastPosition(Operand<TInt32> counts, List<Long> steps) {
    return tf.math.mul(tf.math.sub(counts, tf.constant(1)), pair(steps, 1, 2));
  }

  private Operand<TInt32> pair(List<Long> values, int first, int second) {
    return tf.array(values.get(first).intValue(), values.get(second).intValue());
  }

  private static List<Long> numbers(GraphOperation op, String attribute) {
    return op.attributes().getAttrValueProto(attribute).getList().getIList();
  }
}
