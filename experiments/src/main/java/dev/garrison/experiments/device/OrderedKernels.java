package dev.garrison.experiments.device;

import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.op.core.Stack;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.FunctionDefLibrary;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.TInt64;
import org.tensorflow.types.family.TNumber;

/**
 * Replaces the common operations whose kernels for GPUs add in an order that varies, by functions
 * whose order is fixed. TensorFlow's own switch for that would make them throw.
 */
final class OrderedKernels {
  /** A larger window would make too long a function. */
  private static final int MAX_WINDOW = 25;

  private OrderedKernels() {}

  /** Returns the library with the replacements, which come first. */
  static FunctionDefLibrary in(FunctionDefLibrary library) {
    FunctionDefLibrary.Builder changed = library.toBuilder();
    FunctionDefLibrary.Builder all = FunctionDefLibrary.newBuilder();
    Map<NodeDef, String> names = new HashMap<>();
    for (FunctionDef.Builder function : changed.getFunctionBuilderList()) {
      for (NodeDef.Builder node : function.getNodeDefBuilderList()) {
        NodeDef kind =
            NodeDef.newBuilder()
                .setOp(node.getOp())
                .putAllAttr(Maps.filterKeys(node.getAttrMap(), name -> !name.startsWith("_")))
                .build();
        Optional<Consumer<FunctionGraph>> replacement = replacement(kind);
        if (replacement.isPresent()) {
          if (names.putIfAbsent(kind, "GarrisonOrdered" + names.size()) == null) {
            all.mergeFrom(FunctionGraph.build(names.get(kind), replacement.get()));
          }
          node.setOp(names.get(kind)).clearAttr();
        }
      }
    }
    return all.mergeFrom(changed.build()).build();
  }

  /** Its outputs have the operation's names, by which other nodes know them. */
  private static Optional<Consumer<FunctionGraph>> replacement(NodeDef node) {
    String format = attribute(node, "data_format").getS().toStringUtf8();
    if (attribute(node, "T").getType() != DataType.DT_FLOAT || format.startsWith("NC")) {
      return Optional.empty();
    }
    return switch (node.getOp()) {
      case "BiasAddGrad" -> Optional.of(OrderedKernels::biasGradient);
      case "SoftmaxCrossEntropyWithLogits" ->
          Optional.of(graph -> crossEntropy(graph, floats(graph), floats(graph)));
      case "SparseSoftmaxCrossEntropyWithLogits" ->
          Optional.of(graph -> sparseCrossEntropy(graph, node));
      case "MaxPoolGrad" ->
          isOverSmallWindows(node)
              ? Optional.of(graph -> maxPoolGradient(graph, node))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static AttrValue attribute(NodeDef node, String name) {
    return node.getAttrOrDefault(name, AttrValue.getDefaultInstance());
  }

  private static int[] sizes(NodeDef node, String name) {
    return Ints.toArray(attribute(node, name).getList().getIList());
  }

  private static Operand<TFloat32> floats(FunctionGraph graph) {
    return graph.input(TFloat32.class, Shape.unknown());
  }

  private static void biasGradient(FunctionGraph graph) {
    Ops tf = graph.tf();
    Operand<TFloat32> gradient = floats(graph);
    Operand<TInt32> one = tf.constant(1);
    graph.output(
        "output",
        tf.reduceSum(gradient, tf.range(tf.constant(0), tf.math.sub(tf.rank(gradient), one), one)));
  }

  private static void sparseCrossEntropy(FunctionGraph graph, NodeDef node) {
    Ops tf = graph.tf();
    Operand<TFloat32> logits = floats(graph);
    Operand<? extends TNumber> labels =
        attribute(node, "Tlabels").getType() == DataType.DT_INT32
            ? graph.input(TInt32.class, Shape.unknown())
            : graph.input(TInt64.class, Shape.unknown());
    Operand<TInt32> classes = tf.gather(tf.shape(logits), tf.constant(1), tf.constant(0));
    Operand<TFloat32> oneHot = tf.oneHot(labels, classes, tf.constant(1f), tf.constant(0f));
    // A label that is no class gives 0 / 0, as it gives NaN in the kernel
    crossEntropy(
        graph,
        logits,
        tf.math.realDiv(oneHot, tf.reduceSum(oneHot, tf.constant(1), ReduceSum.keepDims(true))));
  }

  private static void crossEntropy(
      FunctionGraph graph, Operand<TFloat32> logits, Operand<TFloat32> labels) {
    Ops tf = graph.tf();
    Operand<TFloat32> terms = tf.math.mulNoNan(tf.math.neg(tf.nn.logSoftmax(logits)), labels);
    graph.output("loss", tf.reduceSum(terms, tf.constant(1)));
    graph.output("backprop", tf.math.sub(tf.nn.softmax(logits), labels));
  }

  private static boolean isOverSmallWindows(NodeDef node) {
    int[] window = sizes(node, "ksize");
    return window[0] * window[3] == 1
        && window[1] * window[2] <= MAX_WINDOW
        && !attribute(node, "padding").getS().toStringUtf8().equals("EXPLICIT");
  }

  /**
   * Gives each window's gradient to its first largest value. That is sought anew, since XLA may
   * compute the images twice and round them differently, so that none equals the pool's result.
   */
  private static void maxPoolGradient(FunctionGraph graph, NodeDef node) {
    Ops tf = graph.tf();
    Operand<TFloat32> images = floats(graph);
    Operand<TFloat32> pooled = floats(graph);
    Operand<TFloat32> gradient = floats(graph);
    int[] window = sizes(node, "ksize");
    Operand<TInt32> strides = tf.constant(sizes(node, "strides"));
    // From the first window's corner to that of the last, in each dimension
    Operand<TInt32> span = tf.math.mul(tf.math.sub(tf.shape(pooled), tf.constant(1)), strides);
    Operand<TInt32> missing =
        tf.math.maximum(
            tf.constant(0), tf.math.sub(tf.math.add(span, tf.constant(window)), tf.shape(images)));
    Operand<TInt32> before = tf.math.floorDiv(missing, tf.constant(2));
    Operand<TInt32> border =
        tf.stack(List.of(before, tf.math.sub(missing, before)), Stack.axis(1L));
    Operand<TFloat32> padded = tf.pad(images, border, tf.constant(Float.NEGATIVE_INFINITY));
    int places = window[1] * window[2];
    List<Operand<TInt32>> begins = new ArrayList<>();
    List<Operand<TInt32>> ends = new ArrayList<>();
    Operand<TFloat32> zero = tf.constant(0f);
    Operand<TFloat32> winner = zero;
    Operand<TFloat32> largest = tf.constant(Float.NEGATIVE_INFINITY);
    for (int place = 0; place < places; place++) {
      begins.add(tf.array(0, place / window[2], place % window[2], 0));
      ends.add(tf.math.add(tf.math.add(begins.get(place), span), tf.constant(1)));
      Operand<TFloat32> values =
          tf.stridedSlice(padded, begins.get(place), ends.get(place), strides);
      winner = tf.select(tf.math.less(largest, values), tf.constant((float) place), winner);
      largest = tf.math.maximum(largest, values);
    }
    Operand<TFloat32> sum = zero;
    for (int place = 0; place < places; place++) {
      Operand<TFloat32> given =
          tf.select(tf.math.equal(winner, tf.constant((float) place)), gradient, zero);
      sum =
          tf.math.add(
              sum,
              tf.stridedSliceGrad(
                  tf.shape(padded), begins.get(place), ends.get(place), strides, given));
    }
    graph.output("output", tf.slice(sum, before, tf.shape(images)));
  }
}
