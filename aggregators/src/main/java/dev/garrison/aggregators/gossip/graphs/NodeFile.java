package dev.garrison.aggregators.gossip.graphs;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A graph from a file as the ECL programs have it: {@code {"nodes": {"node0": {"round": 8, "edges":
 * {"node1": 4}}, …}}}. Nodes are numbered in the order of the file. The number of an edge is its
 * slot: the local step, below {@code round}, after which the node exchanges with its neighbour;
 * where all exchange at once it is checked and has no effect. If all nodes list their neighbours'
 * names instead, the trainer chooses the slots. Immutable, any thread.
 */
@Plugin(name = "file", summary = "a graph of your own, or ECL's node_list.json")
public final class NodeFile implements Topology {
  private final Path path;

  /**
   * @param path of the file
   */
  public NodeFile(@Arg(name = "path", help = "JSON file with nodes and their edges") Path path) {
    this.path = path;
  }

  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    UserJson file = UserJson.read(path);
    if (!file.isObject()) {
      throw file.expected("{\"nodes\": {\"node0\": {\"edges\": {\"node1\": 0}}}}");
    }
    try {
      return connect(nodes, file.get("nodes"));
    } catch (IllegalArgumentException e) {
      throw new UserException(path + ": " + e.getMessage(), e);
    }
  }

  /** Returns a node's entries in {@code edges}, by the neighbour's name. */
  private static Map<String, UserJson> neighbours(UserJson node) {
    UserJson edges = node.get("edges");
    if (!edges.isList()) {
      return edges.members();
    }
    Map<String, UserJson> byName = new LinkedHashMap<>();
    for (UserJson item : edges.items()) {
      if (byName.put(item.word(), item) != null) {
        throw item.expected("each neighbour only once");
      }
    }
    return byName;
  }

  private static PeerGraph connect(int nodes, UserJson listed) {
    Map<String, UserJson> all = listed.members();
    if (all.size() != nodes) {
      throw new IllegalArgumentException(
          listed.located("it has %d nodes, and --nb-workers says %d".formatted(all.size(), nodes)));
    }
    List<String> names = List.copyOf(all.keySet());
    List<int[]> edges = new ArrayList<>();
    boolean lists = all.get(names.get(0)).get("edges").isList();
    for (String name : names) {
      UserJson node = all.get(name);
      int slots = node.find("round").map(UserJson::integer).orElse(Integer.MAX_VALUE);
      if (node.get("edges").isList() != lists) {
        throw node.get("edges")
            .expected((lists ? "a list" : "an object") + ", as " + names.get(0) + " has");
      }
      neighbours(node)
          .forEach((other, edge) -> {
            if (!all.containsKey(other) || other.equals(name)) {
              throw new IllegalArgumentException(
                  edge.located(
                      "%s: expected neighbours among the other nodes, got \"%s\""
                          .formatted(name, other)));
            }
            if (!neighbours(all.get(other)).containsKey(name)) {
              throw new IllegalArgumentException(
                  edge.located(
                      "%s has the neighbour %s, which does not have it".formatted(name, other)));
            }
            edges.add(new int[] {names.indexOf(name), names.indexOf(other)});
            if (lists) {
              return;
            }
            if (edge.real() != Math.rint(edge.real())) {
              throw edge.expected("an integer")
                  .withRemedy("the number is the local step of the exchange, not a weight");
            }
            int slot = edge.integer();
            if (slot < 0 || slot >= slots) {
              throw new IllegalArgumentException(
                  edge.located(
                      "%s: edge to %s: expected a slot below round, %d, got %d"
                          .formatted(name, other, slots, slot)));
            }
          });
    }
    PeerGraph graph = PeerGraph.of(nodes, edges);
    if (lists) {
      return graph;
    }
    ImmutableList.Builder<Indices> slots = ImmutableList.builder();
    for (int node = 0; node < nodes; node++) {
      UserJson own = all.get(names.get(node)).get("edges");
      slots.add(
          Indices.copyOf(
              graph.neighbours().get(node).stream()
                  .map(other -> own.get(names.get(other)).integer())));
    }
    return new PeerGraph(graph.neighbours(), slots.build());
  }
}
