package dev.garrison.aggregators.gossip.graphs;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A graph that is written out in its argument. Immutable, any thread. */
@Plugin(name = "edges", summary = "a graph of your own, as a list of edges")
public final class Edges implements Topology {
  private final List<int[]> edges = new ArrayList<>();

  /**
   * @param list pairs of node ids, like {@code 0-1/1-2}
   */
  public Edges(
      @Arg(name = "list", help = "pairs of node ids from 0, like 0-1/1-2/2-0") String list) {
    for (String edge : Splitter.on('/').split(list)) {
      if (!edge.matches("\\d{1,9}-\\d{1,9}")) {
        throw new IllegalArgumentException(
            "list: expected edges like 0-1/1-2, got \"" + edge + "\"");
      }
      edges.add(Splitter.on('-').splitToStream(edge).mapToInt(Integer::parseInt).toArray());
    }
  }

  @Override
  public PeerGraph connect(int nodes, Seed seed) {
    int named = edges.stream().flatMapToInt(IntStream::of).max().orElseThrow() + 1;
    checkArgument(named == nodes, "edges: the list is for %s nodes, got %s", named, nodes);
    return PeerGraph.of(nodes, edges);
  }
}
