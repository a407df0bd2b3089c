package dev.garrison.experiments.imported.safety;

import dev.garrison.core.UserException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.FunctionDefLibrary;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NameAttrList;
import org.tensorflow.proto.NodeDef;

/**
 * Finds the part of a graph that some tensors are computed from: nodes, and the functions that
 * these call. A SavedModel has more, such as what saves and restores variables. One thread.
 */
public final class ReachedGraph {
  private final Map<String, NodeDef> nodes;
  private final Map<String, FunctionDef> functions;
  private final Map<String, NodeDef> reachedNodes = new LinkedHashMap<>();
  private final Map<String, FunctionDef> reachedFunctions = new LinkedHashMap<>();
  private final Deque<FunctionDef> unread = new ArrayDeque<>();

  private ReachedGraph(GraphDef graph) {
    nodes =
        graph.getNodeList().stream()
            .collect(Collectors.toMap(NodeDef::getName, Function.identity(), (a, b) -> a));
    functions =
        graph.getLibrary().getFunctionList().stream()
            .collect(
                Collectors.toMap(
                    function -> function.getSignature().getName(),
                    Function.identity(),
                    (a, b) -> a));
  }

  /**
   * The part as a graph of its own, for any device.
   *
   * @param tensors names like {@code StatefulPartitionedCall:1}
   * @throws UserException if a node is missing
   */
  public static GraphDef of(GraphDef graph, Collection<String> tensors) {
    ReachedGraph reached = new ReachedGraph(graph);
    reached.followNodes(tensors);
    reached.followFunctions();
    return GraphDef.newBuilder()
        .setVersions(graph.getVersions())
        .addAllNode(withoutDevice(reached.reachedNodes.values()))
        .setLibrary(
            FunctionDefLibrary.newBuilder()
                .addAllFunction(
                    reached.reachedFunctions.values().stream()
                        .map(
                            function ->
                                function.toBuilder()
                                    .clearNodeDef()
                                    .addAllNodeDef(withoutDevice(function.getNodeDefList()))
                                    .build())
                        .toList()))
        .build();
  }

  private void followNodes(Collection<String> tensors) {
    Deque<String> open = new ArrayDeque<>(tensors);
    while (!open.isEmpty()) {
      String name = nodeName(open.remove());
      NodeDef node = nodes.get(name);
      if (node == null) {
        throw new UserException("the graph has no node " + name);
      }
      if (reachedNodes.put(name, node) == null) {
        open.addAll(node.getInputList());
        noteFunctions(node);
      }
    }
  }

  /** Of a tensor, {@code name:0}, or of a node that only has to run before, {@code ^name}. */
  private static String nodeName(String input) {
    int colon = input.indexOf(':');
    return input.substring(input.startsWith("^") ? 1 : 0, colon < 0 ? input.length() : colon);
  }

  private void followFunctions() {
    while (!unread.isEmpty()) {
      unread.remove().getNodeDefList().forEach(this::noteFunctions);
    }
  }

  private void noteFunctions(NodeDef node) {
    Stream.concat(
            Stream.of(node.getOp()),
            node.getAttrMap().values().stream().flatMap(ReachedGraph::functionNames))
        .filter(name -> functions.containsKey(name) && !reachedFunctions.containsKey(name))
        .forEach(
            name -> {
              reachedFunctions.put(name, functions.get(name));
              unread.add(functions.get(name));
            });
  }

  private static Stream<String> functionNames(AttrValue value) {
    return Stream.concat(
            value.hasFunc() ? Stream.of(value.getFunc()) : Stream.empty(),
            value.getList().getFuncList().stream())
        .map(NameAttrList::getName);
  }

  private static List<NodeDef> withoutDevice(Collection<NodeDef> nodes) {
    return nodes.stream().map(node -> node.toBuilder().clearDevice().build()).toList();
  }
}
