package dev.garrison.experiments.gradients;

import dev.garrison.core.UserException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Operation;
import org.tensorflow.OperationBuilder;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.proto.TensorProto;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TNumber;

/**
 * The gradients that TensorFlow's C++ library lacks or gets wrong. Its registry belongs to the
 * whole process and cannot replace an entry, so {@link Backpropagation} applies these itself.
 */
final class GradientRules {
  /** The gradient of one operation. */
  @FunctionalInterface
  interface Rule {
    /** Returns the gradients by the leading inputs, given the gradient by the first output. */
    List<Operand<?>> apply(Ops tf, GraphOperation op, Operand<TNumber> gradient);
  }

  private GradientRules() {}

  /** Returns an operation's rule; empty if TensorFlow's own gradient is to be used. */
  static Optional<Rule> of(GraphOperation op) {
    return switch (op.type()) {
      case "Conv2D" ->
          ruleIf(
              isDilated(op) || op.attributes().getAttrString("padding").equals("EXPLICIT"),
              GradientRules::convolution);
      case "DepthwiseConv2dNative" -> ruleIf(isDilated(op), GradientRules::refuseDilation);
      case "LogSoftmax" ->
          ruleIf(op.input(0).shape().numDimensions() != 2, GradientRules::logSoftmax);
      case "LRN" -> Optional.of(GradientRules::localResponse);
      case "SparseSoftmaxCrossEntropyWithLogits" -> Optional.of(GradientRules::sparseCrossEntropy);
      case "GatherV2" -> ruleIf(mayBeNegative(op.input(2)), GradientRules::gather);
      default -> Optional.empty();
    };
  }

  private static Optional<Rule> ruleIf(boolean applies, Rule rule) {
    return applies ? Optional.of(rule) : Optional.empty();
  }

  private static boolean isDilated(GraphOperation op) {
    return op.attributes().getAttrValueProto("dilations").getList().getIList().stream()
        .anyMatch(rate -> rate != 1);
  }

  private static boolean mayBeNegative(Output<?> axis) {
    if (!axis.op().type().equals("Const")) {
      return true;
    }
    TensorProto value =
        ((GraphOperation) axis.op()).attributes().getAttrValueProto("value").getTensor();
    return Stream.<Number>concat(value.getIntValList().stream(), value.getInt64ValList().stream())
        .noneMatch(number -> number.longValue() >= 0);
  }

  /** TensorFlow forgets the dilations and the explicit paddings. */
  private static List<Operand<?>> convolution(
      Ops tf, GraphOperation op, Operand<TNumber> gradient) {
    // Only GPUs take channels first, and their kernels can dilate
    if (isDilated(op) && op.attributes().getAttrString("data_format").equals("NHWC")) {
      return new DilatedConvolution(tf, op, gradient).gradients();
    }
    List<String> attributes =
        List.of("strides", "padding", "explicit_paddings", "data_format", "dilations");
    Output<?> images = op.input(0);
    Output<?> filter = op.input(1);
    return List.of(
        withAttributes(
            tf, "Conv2DBackpropInput", op, attributes, tf.shape(images), filter, gradient),
        withAttributes(
            tf, "Conv2DBackpropFilter", op, attributes, images, tf.shape(filter), gradient));
  }

  /** Some of TensorFlow's kernels ignore these dilations even in the forward pass. */
  private static List<Operand<?>> refuseDilation(
      Ops tf, GraphOperation op, Operand<TNumber> gradient) {
    throw new UserException(
        "TensorFlow has no gradient of %s with dilations; put an undilated one between spaceToBatchNd and batchToSpaceNd"
            .formatted(op.type()));
  }

  /** TensorFlow sums over axis 1, which is the last axis only in a matrix. */
  private static List<Operand<?>> logSoftmax(Ops tf, GraphOperation op, Operand<TNumber> gradient) {
    Operand<TNumber> sums = tf.reduceSum(gradient, tf.constant(-1), ReduceSum.keepDims(true));
    return List.of(tf.math.sub(gradient, tf.math.mul(sums, tf.math.exp(output(op, 0)))));
  }

  /** TensorFlow uses the default constants, whatever those of the operation are. */
  private static List<Operand<?>> localResponse(
      Ops tf, GraphOperation op, Operand<TNumber> gradient) {
    return List.of(
        withAttributes(
            tf,
            "LRNGrad",
            op,
            List.of("depth_radius", "bias", "alpha", "beta"),
            gradient,
            op.input(0),
            op.output(0)));
  }

  /** The second output is the gradient of each row's loss by its logits. */
  private static List<Operand<?>> sparseCrossEntropy(
      Ops tf, GraphOperation op, Operand<TNumber> gradient) {
    return List.of(tf.math.mul(tf.expandDims(gradient, tf.constant(-1)), output(op, 1)));
  }

  /** Differentiates the same operation with its axis counted from the front. */
  private static List<Operand<?>> gather(Ops tf, GraphOperation op, Operand<TNumber> gradient) {
    Output<?> values = tf.identity(op.input(0)).asOutput();
    Operand<TInt32> axis =
        tf.math.floorMod(tf.dtypes.cast(op.input(2), TInt32.class), tf.rank(op.input(0)));
    Output<?> same =
        withAttributes(tf, op.type(), op, List.of("batch_dims"), values, op.input(1), axis);
    return List.of(
        op.env()
            .addGradients(
                null,
                new Output<?>[] {same},
                new Output<?>[] {values},
                new Output<?>[] {gradient.asOutput()}));
  }

  private static Operand<TNumber> output(Operation op, int index) {
    return op.output(index);
  }

  /** Adds an operation that copies some attributes of another. */
  private static Output<?> withAttributes(
      Ops tf, String type, GraphOperation from, List<String> attributes, Operand<?>... inputs) {
    OperationBuilder builder = tf.scope().opBuilder(type, type);
    for (Operand<?> input : inputs) {
      builder.addInput(input.asOutput());
    }
    attributes.forEach(name -> builder.setAttr(name, from.attributes().getAttrValueProto(name)));
    return builder.build().output(0);
  }
}
