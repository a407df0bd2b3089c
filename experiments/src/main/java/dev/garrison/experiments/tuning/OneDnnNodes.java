package dev.garrison.experiments.tuning;

import static dev.garrison.experiments.tuning.Nodes.attribute;

import com.google.common.collect.ImmutableSet;
import com.google.protobuf.ByteString;
import dev.garrison.experiments.graphs.GraphDefs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.NodeDefOrBuilder;

/**
 * Names oneDNN's kernels in a graph. TensorFlow's own switch for them is read once per process, so
 * it cannot serve runs that differ in it.
 */
final class OneDnnNodes {
  private static final String NATIVE = "_MklNative";
  private static final ImmutableSet<String> PRODUCTS = ImmutableSet.of("MatMul", "BatchMatMulV2");
  private static final ImmutableSet<String> CONVOLUTIONS =
      ImmutableSet.of(
          "Conv2D",
          "Conv2DBackpropFilter",
          "Conv2DBackpropInput",
          "DepthwiseConv2dNative",
          "DepthwiseConv2dNativeBackpropFilter",
          "DepthwiseConv2dNativeBackpropInput");

  private OneDnnNodes() {}

  /**
   * In functions, only the operations that need no partner are changed. XLA has none of these
   * kernels.
   */
  static void choose(GraphDef.Builder graph) {
    Map<String, NodeDef.Builder> nodes = new HashMap<>();
    graph.getNodeBuilderList().forEach(node -> nodes.put(node.getName(), node));
    for (NodeDef.Builder node : graph.getNodeBuilderList()) {
      chooseAlone(node);
      choosePair(node, nodes);
    }
    Nodes.functions(graph).stream()
        .filter(function -> !function.getSignature().getName().startsWith(PlainKernels.PREFIX))
        .forEach(function -> function.getNodeDefBuilderList().forEach(OneDnnNodes::chooseAlone));
  }

  private static void chooseAlone(NodeDef.Builder node) {
    if (PRODUCTS.contains(node.getOp()) && isUsual(node)) {
      rename(node, "_Mkl");
    } else if (CONVOLUTIONS.contains(node.getOp()) && isUsual(node)) {
      rename(node, NATIVE);
    }
  }

  /** These gradients read what their forward operation has left, in oneDNN's own form. */
  private static void choosePair(NodeDef.Builder gradient, Map<String, NodeDef.Builder> nodes) {
    if (gradient.getOp().equals("FusedBatchNormGradV3") && isUsual(gradient)) {
      NodeDef.Builder forward = nodes.get(GraphDefs.nodeOf(gradient.getInput(3)));
      if (forward.getOp().endsWith("FusedBatchNormV3")
          && gradient.getAttrOrThrow("is_training").getB()) {
        rename(forward, NATIVE);
        rename(gradient, NATIVE);
      }
    } else if (gradient.getOp().equals("MaxPoolGrad") && isUsual(gradient)) {
      NodeDef.Builder forward = nodes.get(GraphDefs.nodeOf(gradient.getInput(1)));
      if (forward.getOp().endsWith("MaxPool")
          && gradient.getInputCount() == 3
          && gradient.getAttrOrThrow("ksize").getList().getI(3) == 1) {
        gradient.addInput(forward.getName() + ":1");
        for (NodeDef.Builder node : List.of(forward, gradient)) {
          rename(node, NATIVE);
          node.putAttr("workspace_enabled", AttrValue.newBuilder().setB(true).build());
        }
      }
    }
  }

  /** Whether it computes floats, with channels last, and without dilation or explicit padding. */
  static boolean isUsual(NodeDefOrBuilder node) {
    return attribute(node, "T").getType() == DataType.DT_FLOAT
        && isChannelsLast(node)
        && hasOnlyOnes(node, "dilations")
        && attribute(node, "explicit_paddings").getList().getICount() == 0;
  }

  static boolean hasOnlyOnes(NodeDefOrBuilder node, String list) {
    return attribute(node, list).getList().getIList().stream().allMatch(value -> value == 1);
  }

  static boolean isChannelsLast(NodeDefOrBuilder node) {
    String format = attribute(node, "data_format").getS().toStringUtf8();
    return format.isEmpty() || format.equals("NHWC");
  }

  private static void rename(NodeDef.Builder node, String prefix) {
    if (!node.getOp().startsWith(prefix)) {
      node.setOp(prefix + node.getOp());
      // Not all of these kernels declare them
      List.of("grad_a", "grad_b", "grad_x", "grad_y", "explicit_paddings")
          .forEach(node::removeAttr);
      node.putAttr(
          "_kernel",
          AttrValue.newBuilder().setS(ByteString.copyFromUtf8("MklNameChangeOp")).build());
    }
  }
}
