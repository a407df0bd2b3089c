package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.gossip.AgreementMethod;
import dev.garrison.aggregators.gossip.CopyMethod;
import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.aggregators.gossip.EdgeWeights;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.aggregators.gossip.PeerGraph;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The nodes of a run. Immutable.
 *
 * @param graph who talks to whom
 * @param weights what they give on each other
 * @param silent ids of the nodes whose messages an adversary forges; they have no model
 * @param attacked ids of the nodes that have one and a fault or a lie inside
 * @param only the one node in this process; empty if all are here
 * @param bounds number b of Byzantine neighbours that each node stands, by id
 */
@SuppressWarnings("ArrayRecordComponent")
record Network(
    PeerGraph graph,
    EdgeWeights weights,
    ImmutableSortedSet<Integer> silent,
    ImmutableSet<Integer> attacked,
    OptionalInt only,
    int[] bounds) {
  /**
   * Checks that honest nodes reach each other without the others, and how many Byzantine neighbours
   * each stands.
   *
   * @param options of the user
   * @param declared f
   */
  static Network of(
      PeerOptions options,
      PeerGraph graph,
      PeerAlgorithm algorithm,
      ImmutableSortedSet<Integer> silent,
      ImmutableSet<Integer> attacked,
      OptionalInt only,
      int declared) {
    BitSet honest = new BitSet();
    IntStream.range(0, graph.nodes())
        .filter(id -> !silent.contains(id) && !attacked.contains(id))
        .forEach(honest::set);
    if (honest.isEmpty()) {
      throw new IllegalArgumentException("all nodes are attacked; leave an honest one");
    }
    graph.refuseParts(honest, "the honest part of the graph");
    honest.stream()
        .filter(node ->
            graph.degree(node) > 0
                && rule(algorithm).filter(rule -> !rule.stands(graph.degree(node), 0)).isPresent())
        .findFirst()
        .ifPresent(node -> {
          throw new IllegalArgumentException(
              "%s needs more neighbours than the %d of node %d; take a graph with more edges"
                  .formatted(options.algorithm(), graph.degree(node), node));
        });
    if (options.knownBound() && options.bound().isPresent()) {
      throw new IllegalArgumentException("b, known-b: give one of the two, not both");
    }
    int[] bounds = new int[graph.nodes()];
    for (int node = 0; node < bounds.length; node++) {
      int real = (int) graph.neighbours().get(node).stream().filter(id -> !honest.get(id)).count();
      int wanted = options.knownBound() ? real : options.bound().orElse(declared);
      bounds[node] = bound(algorithm, graph.degree(node), wanted);
    }
    List<Integer> weak =
        honest.stream()
            .filter(
                node -> options.bound().isPresent() && bounds[node] < options.bound().getAsInt())
            .boxed()
            .toList();
    if (!weak.isEmpty()) {
      throw new IllegalArgumentException(
          "b: %s does not stand %d Byzantine neighbours at nodes %s, which have too few; take fewer, or"
                  .formatted(options.algorithm().name(), options.bound().getAsInt(), weak)
              + " another graph");
    }
    return new Network(
        graph,
        new EdgeWeights(graph, options.weights(), options.lazy()),
        silent,
        attacked,
        only,
        bounds);
  }

  /** The greatest number up to {@code wanted} that the algorithm stands with such a degree. */
  private static int bound(PeerAlgorithm algorithm, int degree, int wanted) {
    if (algorithm instanceof DualMethod) {
      return 0;
    }
    Optional<MixingRule> rule = rule(algorithm);
    int stood = Math.min(wanted, degree);
    while (stood > 0 && rule.isPresent() && !rule.get().stands(degree, stood)) {
      stood--;
    }
    return stood;
  }

  /** What nodes make of their neighbours' vectors, if that is all there is to it. */
  private static Optional<MixingRule> rule(PeerAlgorithm algorithm) {
    if (algorithm instanceof CopyMethod method) {
      return Optional.of(method.rule());
    }
    return algorithm instanceof MixingRule rule
        ? Optional.of(rule)
        : algorithm instanceof AgreementMethod method
            ? Optional.of(method.rule())
            : Optional.empty();
  }

  int nodes() {
    return graph.nodes();
  }

  /**
   * Number of nodes that are heard in a round, with the one that hears them if it is alone here.
   */
  int heard() {
    return only.isPresent() ? graph.degree(only.getAsInt()) + 1 : nodes();
  }

  int[] neighbours(int node) {
    return graph.neighbours().get(node).toArray();
  }

  boolean hasModel(int node) {
    return !silent.contains(node);
  }

  /** The nodes in this process. */
  int[] here() {
    return only.isPresent() ? new int[] {only.getAsInt()} : IntStream.range(0, nodes()).toArray();
  }

  /** The nodes in this process that have a model. */
  IntStream computing() {
    return IntStream.of(here()).filter(this::hasModel);
  }

  /** All nodes that have a model and no attack inside, wherever they are. */
  IntStream honest() {
    return IntStream.range(0, nodes()).filter(this::isHonest);
  }

  boolean isHonest(int node) {
    return hasModel(node) && !attacked.contains(node);
  }

  /** The nodes whose mean is the run's model: the honest ones, or the only one in this process. */
  IntStream counted() {
    return only.isPresent() ? computing() : honest();
  }

  /**
   * Says which honest nodes stand fewer Byzantine neighbours than may be there.
   *
   * @param declared f
   * @return empty if there are none
   */
  Optional<String> weakness(int declared) {
    List<Integer> weak =
        honest()
            .filter(node -> bounds[node] < Math.min(declared, graph.degree(node)))
            .boxed()
            .toList();
    return weak.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%d of %d honest nodes stand fewer Byzantine neighbours than --nb-decl-byz-workers %d allows, like node %d, which stands %d of %d; take a graph with more edges, or another algorithm"
                .formatted(
                    weak.size(),
                    honest().count(),
                    declared,
                    weak.get(0),
                    bounds[weak.get(0)],
                    graph.degree(weak.get(0))));
  }

  /** Names an honest node that has more Byzantine neighbours than its b; empty if none has. */
  Optional<String> outnumbered() {
    return honest()
        .filter(node ->
            graph.neighbours().get(node).stream().filter(id -> !isHonest(id)).count()
                > bounds[node])
        .mapToObj(node ->
            "node %d has more Byzantine neighbours than b:%d: the rule is not told the truth"
                .formatted(node, bounds[node]))
        .findFirst();
  }
}
