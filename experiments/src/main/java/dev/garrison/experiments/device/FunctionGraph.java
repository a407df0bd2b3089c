package dev.garrison.experiments.device;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.experiments.graphs.EmptyGraph;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tensorflow.ConcreteFunction;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Signature;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.FunctionDefLibrary;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.OpDef;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TFloat64;
import org.tensorflow.types.family.TType;

/** The graph of a {@link DeviceFunction}, while it is built. Not thread-safe. */
public final class FunctionGraph {
  private final Ops tf;
  private final Signature.Builder signature = Signature.builder();
  private final List<String> inputs = new ArrayList<>();
  private final List<String> outputs = new ArrayList<>();

  private FunctionGraph(Graph graph) {
    tf = Ops.create(graph);
  }

  /** Returns a definition as a function, which comes last, behind those that it calls. */
  static FunctionDefLibrary build(String name, Consumer<FunctionGraph> definition) {
    try (Graph graph = EmptyGraph.create()) {
      FunctionGraph body = new FunctionGraph(graph);
      definition.accept(body);
      try (ConcreteFunction function = ConcreteFunction.create(body.signature.build(), graph)) {
        // An argument has the name of its node, but a signature promises no order
        FunctionDef.Builder ordered = function.getFunctionDef().toBuilder().clearArgAttr();
        OpDef given = ordered.getSignature();
        ordered
            .getSignatureBuilder()
            .setName(name)
            .clearInputArg()
            .addAllInputArg(inOrder(given.getInputArgList(), body.inputs))
            .clearOutputArg()
            .addAllOutputArg(inOrder(given.getOutputArgList(), body.outputs));
        FunctionDefLibrary.Builder library =
            graph.toGraphDef().getLibrary().toBuilder().addFunction(ordered);
        library.getFunctionBuilderList().forEach(FunctionGraph::sortNodes);
        return library.build();
      }
    }
  }

  /** Their order comes from hashes of addresses, and may decide the order of additions. */
  private static void sortNodes(FunctionDef.Builder function) {
    List<NodeDef> sorted =
        ImmutableList.sortedCopyOf(
            Comparator.comparing(NodeDef::getName), function.getNodeDefList());
    function.clearNodeDef().addAllNodeDef(sorted);
  }

  private static List<OpDef.ArgDef> inOrder(List<OpDef.ArgDef> arguments, List<String> names) {
    return Lists.transform(names, Maps.uniqueIndex(arguments, OpDef.ArgDef::getName)::get);
  }

  /** Returns what adds operations. */
  public Ops tf() {
    return tf;
  }

  /** Adds the next input. */
  public <T extends TType> Operand<T> input(Class<T> type, Shape shape) {
    String name = "input" + inputs.size();
    Operand<T> input = tf.withName(name).placeholder(type, Placeholder.shape(shape));
    inputs.add(name);
    signature.input(name, input);
    return input;
  }

  /** Adds as many vectors of floats, of any length, as the next inputs. */
  public List<Operand<TFloat32>> vectors(int count) {
    return Stream.generate(() -> input(TFloat32.class, Shape.of(Shape.UNKNOWN_SIZE)))
        .limit(count)
        .toList();
  }

  /** Adds {@link TensorFlowDevice#numbers} as the next input, and returns each as a scalar. */
  public List<Operand<TFloat64>> numbers(int count) {
    return List.copyOf(tf.unstack(input(TFloat64.class, Shape.of(count)), (long) count).output());
  }

  /** Adds the next result. */
  public void output(Operand<?> value) {
    output("output" + outputs.size(), value);
  }

  void output(String name, Operand<?> value) {
    outputs.add(name);
    signature.output(name, tf.withName(name).identity(value));
  }
}
