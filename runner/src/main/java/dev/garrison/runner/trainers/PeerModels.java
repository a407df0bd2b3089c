package dev.garrison.runner.trainers;

import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.experiments.Parameters;
import java.util.OptionalInt;

/**
 * Nodes that have a model each.
 *
 * @param graph who talks to whom, Byzantine nodes included
 * @param models copies of the honest nodes' models in this process, by id; closed with this
 * @param slowest the node that takes longest for a local step; empty if all are alike
 */
public record PeerModels(
    PeerGraph graph, ImmutableSortedMap<Integer, Parameters> models, OptionalInt slowest)
    implements AutoCloseable {
  @Override
  public void close() {
    models.values().forEach(Parameters::close);
  }
}
