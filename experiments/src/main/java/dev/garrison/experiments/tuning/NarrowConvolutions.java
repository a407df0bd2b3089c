package dev.garrison.experiments.tuning;

import com.google.common.collect.Iterables;
import dev.garrison.experiments.graphs.GraphDefs;
import java.util.ArrayList;
import java.util.List;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.NodeDefOrBuilder;
import org.tensorflow.proto.TensorShapeProto;

/**
 * Finds the convolutions that the bundled oneDNN computes wrongly with AVX-512: those of one
 * channel, with strides (1, s) for s above 1, whose output is one column of several rows. Their
 * gradients are right.
 */
final class NarrowConvolutions {
  private NarrowConvolutions() {}

  /**
   * Returns those whose width is known.
   *
   * @param inferred the same graph, which knows the shapes outside of functions
   */
  static List<NodeDef.Builder> in(GraphDef.Builder graph, Graph inferred) {
    List<NodeDef.Builder> found = new ArrayList<>();
    for (NodeDef.Builder node : graph.getNodeBuilderList()) {
      if (hasTheStrides(node)) {
        GraphOperation op = inferred.operation(node.getName());
        if (hasTheShapes(op.input(0).shape(), op.output(0).shape())) {
          found.add(node);
        }
      }
    }
    for (FunctionDef.Builder function : Nodes.functions(graph)) {
      for (NodeDef.Builder node : function.getNodeDefBuilderList()) {
        if (hasTheStrides(node)
            && hasTheShapes(
                declared(function, node.getInput(0)), declared(function, node.getName()))) {
          found.add(node);
        }
      }
    }
    return found;
  }

  /** Whether a node may be one, whatever its shapes. */
  static boolean hasTheStrides(NodeDefOrBuilder node) {
    List<Long> strides = Nodes.attribute(node, "strides").getList().getIList();
    return node.getOp().equals("Conv2D")
        && OneDnnNodes.isChannelsLast(node)
        && strides.size() == 4
        && strides.get(1) == 1
        && strides.get(2) > 1;
  }

  private static boolean hasTheShapes(Shape input, Shape output) {
    return input.isCompatibleWith(Shape.of(-1, -1, -1, 1))
        && output.numDimensions() == 4
        && output.get(1) != 1
        && output.get(2) == 1;
  }

  /** The shape that a SavedModel notes for a function's argument, or for a node's only output. */
  private static Shape declared(FunctionDef.Builder function, String tensor) {
    String name = GraphDefs.nodeOf(tensor);
    int argument =
        Iterables.indexOf(
            function.getSignature().getInputArgList(), input -> input.getName().equals(name));
    List<TensorShapeProto> shapes =
        function.getNodeDefOrBuilderList().stream()
            .filter(node -> node.getName().equals(name))
            .findFirst()
            .map(NodeDefOrBuilder::getAttrMap)
            .orElse(
                function
                    .getArgAttrOrDefault(argument, FunctionDef.ArgAttrs.getDefaultInstance())
                    .getAttrMap())
            .getOrDefault("_output_shapes", AttrValue.getDefaultInstance())
            .getList()
            .getShapeList();
    return shapes.size() == 1 ? GraphDefs.shape(shapes.get(0)) : Shape.unknown();
  }
}
