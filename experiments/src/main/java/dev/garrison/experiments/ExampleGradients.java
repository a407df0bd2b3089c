package dev.garrison.experiments;

import com.google.common.primitives.Longs;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The gradients of one weight, example by example. For a dense kernel, each is the outer product of
 * two rows, which is never formed (Goodfellow 2015, arXiv 1510.01799). For other weights it is one
 * row.
 *
 * @param left shape [batch, m]; empty unless the gradients are outer products
 * @param right shape [batch, n]
 */
record ExampleGradients(Optional<Operand<TFloat32>> left, Operand<TFloat32> right) {
  /**
   * Up to this many values, a convolution with the identity copies windows faster than gathering.
   */
  private static final int SMALL_WINDOW = 64;

  /** Whether an operation uses a weight in a way that {@link #of} knows. */
  static boolean knows(GraphOperation use, Operand<TFloat32> weight) {
    return List.of("MatMul", "Conv2D", "BiasAdd").contains(use.type())
        && use.input(1).equals(weight.asOutput());
  }

  /** About how many values {@link #of} holds per example, beyond those of a plain gradient. */
  static long values(GraphOperation use) {
    if (!use.type().equals("Conv2D")) {
      return 0;
    }
    Shape kernel = use.input(1).shape();
    Shape output = use.output(0).shape();
    return 2 * kernel.size() + output.get(1) * output.get(2) * kernel.take(3).size();
  }

  /**
   * Adds them to a graph.
   *
   * @param use the only operation that reads the weight
   * @param slope the gradient of the sum of the losses by that operation's output
   */
  static ExampleGradients of(Ops tf, GraphOperation use, Operand<TFloat32> slope) {
    Operand<TFloat32> input = use.input(0).expect(TFloat32.class);
    Shape output = use.output(0).shape();
    return switch (use.type()) {
      case "MatMul" ->
          use.attributes().getAttrBool("transpose_b")
              ? new ExampleGradients(Optional.of(slope), input)
              : new ExampleGradients(Optional.of(input), slope);
      case "Conv2D" -> {
        Operand<TFloat32> slopes =
            tf.reshape(slope, tf.array(-1, output.get(1) * output.get(2), output.get(3)));
        Operand<TFloat32> kernels = products(tf, patches(tf, use), slopes);
        yield new ExampleGradients(
            Optional.empty(), tf.reshape(kernels, tf.array(-1, use.input(1).shape().size())));
      }
      default -> perChannel(tf, slope, output);
    };
  }

  /** For each example, the transpose of its left matrix times its right one. */
  private static Operand<TFloat32> products(
      Ops tf, Operand<TFloat32> left, Operand<TFloat32> right) {
    // tf.train.batchMatMul builds version 3, which oneDNN does not take
    return tf.scope()
        .opBuilder("BatchMatMulV2", "BatchMatMul")
        .addInput(left.asOutput())
        .addInput(right.asOutput())
        .setAttr("adj_x", true)
        .build()
        .output(0);
  }

  private static ExampleGradients perChannel(Ops tf, Operand<TFloat32> values, Shape shape) {
    if (shape.numDimensions() == 2) {
      return new ExampleGradients(Optional.empty(), values);
    }
    long channels = shape.get(-1);
    long positions = shape.tail().size() / channels;
    // A reduction's order of additions would depend on the example's place in the batch
    Operand<TFloat32> sums =
        products(
            tf,
            tf.fill(tf.array(1, positions, 1), tf.constant(1f)),
            tf.reshape(values, tf.array(-1, positions, channels)));
    return new ExampleGradients(Optional.empty(), tf.reshape(sums, tf.array(-1, channels)));
  }

  /** What a convolution's window sees, shape [batch, positions, height · width · channels]. */
  private static Operand<TFloat32> patches(Ops tf, GraphOperation convolution) {
    Shape input = convolution.input(0).shape();
    Shape kernel = convolution.input(1).shape();
    Shape output = convolution.output(0).shape();
    long[] strides = convolution.attributes().getAttrIntList("strides");
    long[][] zeros = new long[4][2];
    for (int axis = 1; axis <= 2; axis++) {
      long missing =
          Math.max(
              0, (output.get(axis) - 1) * strides[axis] + kernel.get(axis - 1) - input.get(axis));
      zeros[axis] = new long[] {missing / 2, missing - missing / 2};
    }
    Operand<TFloat32> padded =
        tf.pad(convolution.input(0).expect(TFloat32.class), tf.constant(zeros), tf.constant(0f));
    int height = (int) kernel.get(0);
    int width = (int) kernel.get(1);
    int columns = (int) output.get(2);
    int positions = (int) output.get(1) * columns;
    int window = (int) kernel.take(3).size();
    if (window <= SMALL_WINDOW) {
      float[] identity = new float[window * window];
      IntStream.range(0, window).forEach(i -> identity[i * window + i] = 1);
      Operand<TFloat32> filter =
          tf.reshape(tf.constant(identity), tf.array(height, width, (int) input.get(3), window));
      return tf.reshape(
          tf.nn.conv2d(padded, filter, Longs.asList(strides), "VALID"),
          tf.array(-1, positions, window));
    }
    // Across first and down second, so that most copies move a whole line of a window
    int[] across =
        IntStream.range(0, columns * width)
            .map(i -> i / width * (int) strides[2] + i % width)
            .toArray();
    int[] down =
        IntStream.range(0, positions * height)
            .map(i ->
                (i / height / columns * (int) strides[1] + i % height) * columns
                    + i / height % columns)
            .toArray();
    Operand<TFloat32> lines =
        tf.reshape(
            tf.gather(padded, tf.constant(across), tf.constant(2)),
            tf.array(-1, padded.shape().get(1) * columns, width * input.get(3)));
    return tf.reshape(
        tf.gather(lines, tf.constant(down), tf.constant(1)), tf.array(-1, positions, window));
  }

  /** The squared norms of the factors, each of shape [batch]. Their product is the gradient's. */
  List<Operand<TFloat32>> squares(Ops tf) {
    return left.map(rows -> List.of(squares(tf, rows), squares(tf, right)))
        .orElseGet(() -> List.of(squares(tf, right)));
  }

  private static Operand<TFloat32> squares(Ops tf, Operand<TFloat32> rows) {
    return tf.reduceSum(tf.math.square(rows), tf.constant(1));
  }

  /**
   * Returns a weighted sum of some examples' gradients, flattened.
   *
   * @param examples shape [k]
   * @param scales shape [k, 1]
   */
  Operand<TFloat32> sum(Ops tf, Operand<TInt32> examples, Operand<TFloat32> scales) {
    Operand<TFloat32> rows = tf.gather(right, examples, tf.constant(0));
    return tf.reshape(
        left.isPresent()
            ? tf.linalg.matMul(
                tf.gather(left.get(), examples, tf.constant(0)),
                tf.math.mul(rows, scales),
                MatMul.transposeA(true))
            : tf.linalg.matMul(scales, rows, MatMul.transposeA(true)),
        tf.array(-1));
  }
}
