package dev.garrison.aggregators.gossip.graphs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Reason;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A graph from a file as the ECL programs have it: {@code {"nodes": {"node0": {"round": 8, "edges":
 * {"node1": 4}}, …}}}. Nodes are numbered in the order of the file. The number of an edge is its
 * slot: the local step, below {@code round}, after which the node exchanges with its neighbour;
 * where all exchange at once it is checked and has no effect. Immutable, any thread.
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
    try {
      return connect(
          nodes, JsonParser.parseString(Files.readString(path, UTF_8)).getAsJsonObject());
    } catch (IOException e) {
      throw new UserException(path + ": cannot be read: " + Reason.of(e), e);
    } catch (JsonParseException | IllegalStateException | ClassCastException e) {
      throw new UserException(
          path + ": expected {\"nodes\": {\"node0\": {\"edges\": {\"node1\": 0}}}}", e);
    } catch (IllegalArgumentException e) {
      throw new UserException(path + ": " + e.getMessage(), e);
    }
  }

  private static PeerGraph connect(int nodes, JsonObject file) {
    Map<String, JsonElement> all = file.getAsJsonObject("nodes").asMap();
    if (all.size() != nodes) {
      throw new IllegalArgumentException(
          "it has %d nodes, and --nb-workers says %d".formatted(all.size(), nodes));
    }
    List<String> names = List.copyOf(all.keySet());
    List<int[]> edges = new ArrayList<>();
    for (String name : names) {
      JsonObject node = all.get(name).getAsJsonObject();
      int slots = node.has("round") ? node.get("round").getAsInt() : Integer.MAX_VALUE;
      for (Map.Entry<String, JsonElement> edge : node.getAsJsonObject("edges").entrySet()) {
        String other = edge.getKey();
        if (!all.containsKey(other) || other.equals(name)) {
          throw new IllegalArgumentException(
              "%s: expected neighbours among the other nodes, got \"%s\"".formatted(name, other));
        }
        if (!all.get(other).getAsJsonObject().getAsJsonObject("edges").has(name)) {
          throw new IllegalArgumentException(
              "%s has the neighbour %s, which does not have it".formatted(name, other));
        }
        int slot = edge.getValue().getAsInt();
        if (slot < 0 || slot >= slots) {
          throw new IllegalArgumentException(
              "%s: edge to %s: expected a slot below round, %d, got %d"
                  .formatted(name, other, slots, slot));
        }
        edges.add(new int[] {names.indexOf(name), names.indexOf(other)});
      }
    }
    PeerGraph graph = PeerGraph.of(nodes, edges);
    ImmutableList.Builder<Indices> slots = ImmutableList.builder();
    for (int node = 0; node < nodes; node++) {
      JsonObject own = all.get(names.get(node)).getAsJsonObject().getAsJsonObject("edges");
      slots.add(
          Indices.copyOf(
              graph.neighbours().get(node).stream()
                  .map(other -> own.get(names.get(other)).getAsInt())));
    }
    return new PeerGraph(graph.neighbours(), slots.build());
  }
}
