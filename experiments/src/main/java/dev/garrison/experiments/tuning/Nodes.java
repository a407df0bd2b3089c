package dev.garrison.experiments.tuning;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.SetMultimap;
import com.google.common.graph.Traverser;
import dev.garrison.experiments.graphs.GraphDefs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.NodeDefOrBuilder;

/** Finds the nodes of a graph that run as kernels of their own. XLA compiles all others. */
final class Nodes {
  private static final String COMPILED = "_XlaMustCompile";

  private Nodes() {}

  /** The nodes of the graph and of its {@link #functions}. */
  static List<NodeDef.Builder> all(GraphDef.Builder graph) {
    List<NodeDef.Builder> all = new ArrayList<>(graph.getNodeBuilderList());
    functions(graph).forEach(function -> all.addAll(function.getNodeDefBuilderList()));
    return all;
  }

  /** The functions that XLA does not compile, neither by themselves nor as part of a caller. */
  static List<FunctionDef.Builder> functions(GraphDef.Builder graph) {
    Set<String> roots = new HashSet<>();
    SetMultimap<String, String> calls = HashMultimap.create();
    List<NodeDef> nodes = new ArrayList<>(graph.getNodeList());
    for (FunctionDef function : graph.getLibrary().getFunctionList()) {
      String name = function.getSignature().getName();
      if (function.getAttrOrDefault(COMPILED, AttrValue.getDefaultInstance()).getB()) {
        roots.add(name);
      }
      function.getNodeDefList().forEach(node -> calls.putAll(name, GraphDefs.callees(node)));
      nodes.addAll(function.getNodeDefList());
    }
    nodes.stream()
        .filter(node -> attribute(node, COMPILED).getB())
        .forEach(node -> roots.addAll(GraphDefs.callees(node)));
    Set<String> compiled =
        ImmutableSet.copyOf(Traverser.<String>forGraph(calls::get).breadthFirst(roots));
    return graph.getLibraryBuilder().getFunctionBuilderList().stream()
        .filter(function -> !compiled.contains(function.getSignature().getName()))
        .toList();
  }

  /** An attribute, or an empty value if the node has none of that name. */
  static AttrValue attribute(NodeDefOrBuilder node, String name) {
    return node.getAttrOrDefault(name, AttrValue.getDefaultInstance());
  }
}
