package dev.garrison.attacks;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.PeerGraph;
import java.util.function.BiConsumer;

/**
 * What an adversary knows when it writes to a node in a round.
 *
 * @param round its number, from 0
 * @param victim id of the node, an honest one with Byzantine neighbours
 * @param models of all nodes as they are sent, length d, by id; null for Byzantine nodes
 * @param graph who talks to whom
 * @param weights what nodes give on each other
 * @param byzantine ids of the Byzantine nodes
 * @param answer works out the victim's next model, the second array, if its Byzantine neighbours
 *     send the first; an attack may try it
 */
@SuppressWarnings("ArrayRecordComponent")
public record PeerView(
    long round,
    int victim,
    float[][] models,
    PeerGraph graph,
    EdgeWeights weights,
    ImmutableSortedSet<Integer> byzantine,
    BiConsumer<float[], float[]> answer) {
  /** The victim's own model. */
  public float[] own() {
    return models[victim];
  }

  /** Number of parameters d. */
  public int dimension() {
    return own().length;
  }

  /** The victim's honest neighbours, by increasing id. */
  public Indices honestNeighbours() {
    return Indices.copyOf(
        graph.neighbours().get(victim).stream().filter(id -> !byzantine.contains(id)));
  }

  /** What the victim gives on all its Byzantine neighbours together. */
  public double byzantineWeight() {
    return graph.neighbours().get(victim).stream()
        .filter(byzantine::contains)
        .mapToDouble(id -> weights.of(victim, id))
        .sum();
  }

  /** The models of the victim's honest neighbours; its own if it has none. */
  public float[][] honestNeighboursModels() {
    Indices ids = honestNeighbours();
    return ids.length() == 0
        ? new float[][] {own()}
        : ids.stream().mapToObj(id -> models[id]).toArray(float[][]::new);
  }
}
