package dev.garrison.experiments.tuning;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import dev.garrison.experiments.graphs.GraphDefs;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.types.TInt64;

/**
 * Rewrites a graph for one batch size. Shapes become constants, so TensorFlow folds what depends on
 * them; wide convolutions become {@link Winograd}'s; and oneDNN computes, except for {@link
 * NarrowConvolutions}. Nodes keep their names. Nothing is timed, so the result is the same on every
 * machine. Any thread.
 */
public final class TunedGraph {
  private static final ImmutableSet<String> SUMS = ImmutableSet.of("AddN", "AccumulateNV2");
  private static final Pattern CALLS = Pattern.compile(".*(Call|If|While|Case)|(?!_Mkl).*_.*");

  private TunedGraph() {}

  /** Whether this platform's TensorFlow has the kernels. */
  public static boolean isAvailable() {
    return System.getProperty("os.name").equals("Linux")
        && System.getProperty("os.arch").equals("amd64");
  }

  /** Returns the rewritten graph, in which a 5×5 convolution may have tiles of 4×4 outputs. */
  public static GraphDef of(
      GraphDef graph,
      Collection<String> kept,
      Map<String, Long> lengths,
      Graph scratch,
      boolean largeTiles) {
    GraphDef sized = withLengths(pruned(graph, kept), lengths);
    scratch.importGraphDef(sized);
    Ops tf = Ops.create(scratch).withSubScope("tuned");
    Map<String, Operand<?>> replacements = new HashMap<>();
    KeptTiles tiles = new KeptTiles(!dependsOnOrder(scratch));
    for (NodeDef node : sized.getNodeList()) {
      replacement(tf, node, scratch, tiles, largeTiles)
          .ifPresent(value -> replacements.put(node.getName(), value));
    }
    GraphDef.Builder tuned = PlainKernels.whereFaulty(scratch).toBuilder();
    for (NodeDef.Builder node : tuned.getNodeBuilderList()) {
      Operand<?> value = replacements.get(node.getName());
      if (value != null) {
        List<String> controls =
            node.getInputList().stream().filter(input -> input.startsWith("^")).toList();
        node.setOp("Identity").clearInput().addInput(value.op().name()).clearAttr();
        node.addAllInput(controls);
        node.putAttr("T", AttrValue.newBuilder().setType(value.asOutput().dataType()).build());
      }
    }
    OneDnnNodes.choose(tuned);
    return tuned.build();
  }

  private static Optional<? extends Operand<?>> replacement(
      Ops tf, NodeDef node, Graph graph, KeptTiles tiles, boolean largeTiles) {
    GraphOperation op = graph.operation(node.getName());
    if (node.getOp().equals("Shape") && !op.input(0).shape().hasUnknownDimension()) {
      Shape shape = op.input(0).shape();
      // Java may be unable to create an empty tensor if a plugin opened the first session
      Operand<TInt64> sizes =
          shape.isScalar() ? tf.fill(tf.array(0), tf.constant(0L)) : tf.constant(shape);
      return Optional.of(tf.dtypes.cast(sizes, op.output(0).type()));
    }
    if (node.getOp().equals("OnesLike") && op.input(0).shape().isScalar()) {
      // Every gradient begins with this
      return Optional.of(tf.dtypes.cast(tf.constant(1), op.output(0).type()));
    }
    return Winograd.of(tf, node, op, tiles, largeTiles);
  }

  /**
   * Whether another order of the operations could change a bit. A sum of three or more terms begins
   * with one whose memory is free by then, and a function may hide such a sum.
   */
  static boolean dependsOnOrder(Graph graph) {
    return Streams.stream(graph.operations())
        .anyMatch(op ->
            SUMS.contains(op.type()) ? op.numInputs() > 2 : CALLS.matcher(op.type()).matches());
  }

  private static GraphDef withLengths(GraphDef.Builder graph, Map<String, Long> lengths) {
    for (NodeDef.Builder node : graph.getNodeBuilderList()) {
      if (lengths.containsKey(node.getName())) {
        AttrValue.Builder shape = node.getAttrOrThrow("shape").toBuilder();
        shape.getShapeBuilder().getDimBuilder(0).setSize(lengths.get(node.getName()));
        node.putAttr("shape", shape.build());
      }
    }
    return graph.build();
  }

  private static GraphDef.Builder pruned(GraphDef graph, Collection<String> kept) {
    Map<String, NodeDef> nodes = Maps.uniqueIndex(graph.getNodeList(), NodeDef::getName);
    Set<String> needed =
        ImmutableSet.copyOf(
            Traverser.<String>forGraph(
                    name -> Lists.transform(nodes.get(name).getInputList(), GraphDefs::nodeOf))
                .breadthFirst(kept));
    return graph.toBuilder()
        .clearNode()
        .addAllNode(Maps.filterKeys(nodes, needed::contains).values());
  }
}
