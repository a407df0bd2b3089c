package dev.garrison.experiments.tuning;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.garrison.experiments.graphs.EmptyGraph;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.TensorFlow;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.NodeDefOrBuilder;
import org.tensorflow.proto.OpDef;
import org.tensorflow.proto.RunOptions;
import org.tensorflow.types.TFloat32;

/**
 * Keeps oneDNN's operations out of a graph. On some processors TensorFlow puts them in by itself,
 * and its switch for that is read once per process. But it does not look into a function that is
 * called by name and may not be inlined, so each operation is wrapped in one. Any thread.
 */
public final class PlainKernels {
  /** How the names of those functions begin. */
  static final String PREFIX = "GarrisonPlain";

  /** The operations that TensorFlow would replace. */
  private static final Pattern REPLACED =
      Pattern.compile(
          "(Conv[23]D|DepthwiseConv2dNative|FusedBatchNorm|AvgPool|MaxPool|LRN)[A-Za-z0-9]*"
              + "|(Batch)?MatMul(V2)?|Einsum|Softmax|(Conjugate)?Transpose");

  private static final Supplier<ImmutableMap<String, OpDef>> TYPES =
      Suppliers.memoize(
          () -> Maps.uniqueIndex(TensorFlow.registeredOpList().getOpList(), OpDef::getName));

  private PlainKernels() {}

  /** Whether this process runs graphs without oneDNN's operations unless they name them. */
  public static boolean areDefault(ConfigProto config) {
    try (Graph graph = EmptyGraph.create();
        TFloat32 one =
            TFloat32.tensorOf(Shape.of(1, 1, 1, 1), values -> values.setFloat(1, 0, 0, 0, 0))) {
      Ops tf = Ops.create(graph);
      Operand<TFloat32> input = tf.placeholder(TFloat32.class);
      Operand<TFloat32> output = tf.nn.conv2d(input, input, List.of(1L, 1L, 1L, 1L), "VALID");
      RunOptions options = RunOptions.newBuilder().setOutputPartitionGraphs(true).build();
      try (Session session = new Session(graph, config);
          Result result =
              session
                  .runner()
                  .feed(input, one)
                  .fetch(output)
                  .setOptions(options)
                  .runAndFetchMetadata()) {
        return result.getMetadata().orElseThrow().getPartitionGraphsList().stream()
            .flatMap(part -> part.getNodeList().stream())
            .noneMatch(node -> node.getOp().startsWith("_Mkl"));
      }
    }
  }

  /**
   * Returns a graph that computes without oneDNN's operations in any process. Nodes keep their
   * names.
   */
  public static GraphDef everywhere(GraphDef graph) {
    GraphDef.Builder plain = graph.toBuilder();
    List<NodeDef.Builder> nodes = Nodes.all(plain);
    // These calls would run the graph optimizer, which fuses further operations into oneDNN's
    ConfigProto.Builder config = ConfigProto.newBuilder().setAllowSoftPlacement(true);
    config.getGraphOptionsBuilder().getRewriteOptionsBuilder().setDisableMetaOptimizer(true);
    AttrValue unoptimized = AttrValue.newBuilder().setS(config.build().toByteString()).build();
    nodes.stream()
        .filter(node -> node.getOp().matches("(Stateful)?PartitionedCall"))
        .forEach(node -> node.putAttr("config_proto", unoptimized));
    wrap(plain, nodes.stream().filter(node -> REPLACED.matcher(node.getOp()).matches()).toList());
    return plain.build();
  }

  /** Returns the graph with only its {@link NarrowConvolutions} kept from oneDNN. */
  public static GraphDef whereFaulty(Graph graph) {
    GraphDef.Builder guarded = graph.toGraphDef().toBuilder();
    wrap(guarded, NarrowConvolutions.in(guarded, graph));
    return guarded.build();
  }

  private static void wrap(GraphDef.Builder graph, List<NodeDef.Builder> nodes) {
    if (nodes.isEmpty()) {
      return;
    }

    Map<String, OpDef> types = TYPES.get();
    for (NodeDef.Builder node : nodes) {
      if (types.containsKey(node.getOp())) {
        String name = PREFIX + graph.getLibraryBuilder().getFunctionCount();
        graph.getLibraryBuilder().addFunction(function(name, types.get(node.getOp()), node));
        node.setOp(name).clearAttr();
      }
    }
  }

  /**
   * A function that runs only this node. Its outputs have the same names, by which other nodes know
   * them.
   */
  private static FunctionDef function(String name, OpDef type, NodeDefOrBuilder node) {
    FunctionDef.Builder function =
        FunctionDef.newBuilder().putAttr("_noinline", AttrValue.newBuilder().setB(true).build());
    OpDef.Builder signature = function.getSignatureBuilder().setName(name);
    NodeDef.Builder inner = function.addNodeDefBuilder().setName("plain").setOp(type.getName());
    for (OpDef.AttrDef attribute : type.getAttrList()) {
      inner.putAttr(
          attribute.getName(),
          node.getAttrOrDefault(attribute.getName(), attribute.getDefaultValue()));
    }
    for (OpDef.ArgDef input : type.getInputArgList()) {
      long count =
          input.getNumberAttr().isEmpty() ? 1 : inner.getAttrOrThrow(input.getNumberAttr()).getI();
      for (long k = 0; k < count; k++) {
        String argument = "argument" + inner.getInputCount();
        signature.addInputArgBuilder().setName(argument).setType(dataType(input, inner));
        inner.addInput(argument);
      }
    }
    for (OpDef.ArgDef output : type.getOutputArgList()) {
      signature.addOutputArgBuilder().setName(output.getName()).setType(dataType(output, inner));
      function.putRet(output.getName(), "plain:" + output.getName() + ":0");
    }
    return function.build();
  }

  private static DataType dataType(OpDef.ArgDef argument, NodeDefOrBuilder node) {
    return argument.getTypeAttr().isEmpty()
        ? argument.getType()
        : node.getAttrOrThrow(argument.getTypeAttr()).getType();
  }
}
