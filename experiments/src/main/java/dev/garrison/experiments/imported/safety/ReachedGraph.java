package dev.garrison.experiments.imported.safety;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.graph.Traverser;
import dev.garrison.core.UserException;
import dev.garrison.experiments.graphs.GraphDefs;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.FunctionDefLibrary;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;

/**
 * Finds the part of a graph that some tensors are computed from: nodes, and the functions that
 * these call. A SavedModel has more, such as what saves and restores variables.
 */
public final class ReachedGraph {
  private ReachedGraph() {}

  /**
   * The part as a graph of its own, for any device.
   *
   * @param tensors names like {@code StatefulPartitionedCall:1}
   * @throws UserException if a node is missing
   */
  public static GraphDef of(GraphDef graph, Collection<String> tensors) {
    Map<String, NodeDef> nodes = new HashMap<>();
    graph.getNodeList().forEach(node -> nodes.putIfAbsent(node.getName(), node));
    Map<String, FunctionDef> functions = new HashMap<>();
    for (FunctionDef function : graph.getLibrary().getFunctionList()) {
      functions.putIfAbsent(function.getSignature().getName(), function);
    }
    List<NodeDef> reached =
        ImmutableList.copyOf(
            Iterables.transform(
                Traverser.<String>forGraph(name -> inputs(nodes, name))
                    .breadthFirst(tensors.stream().map(GraphDefs::nodeOf).toList()),
                nodes::get));
    GraphDef.Builder part =
        GraphDef.newBuilder().setVersions(graph.getVersions()).addAllNode(withoutDevice(reached));
    FunctionDefLibrary.Builder library = part.getLibraryBuilder();
    Traverser<String> calls =
        Traverser.forGraph(
            name -> called(functions.get(name).getNodeDefList(), functions.keySet()));
    for (String name : calls.breadthFirst(called(reached, functions.keySet()))) {
      FunctionDef function = functions.get(name);
      library.addFunction(
          function.toBuilder()
              .clearNodeDef()
              .addAllNodeDef(withoutDevice(function.getNodeDefList())));
    }
    return part.build();
  }

  private static List<String> inputs(Map<String, NodeDef> nodes, String name) {
    if (!nodes.containsKey(name)) {
      throw new UserException("the graph has no node " + name);
    }
    return Lists.transform(nodes.get(name).getInputList(), GraphDefs::nodeOf);
  }

  private static List<String> called(List<NodeDef> nodes, Set<String> functions) {
    return nodes.stream()
        .flatMap(node -> GraphDefs.callees(node).stream())
        .filter(functions::contains)
        .toList();
  }

  private static List<NodeDef> withoutDevice(Collection<NodeDef> nodes) {
    return nodes.stream().map(node -> node.toBuilder().clearDevice().build()).toList();
  }
}
