package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.core.Seed;
import dev.garrison.runner.options.Flags;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;

/** Says with whom a node exchanges once it has made a local step. Immutable, any thread. */
interface Meetings {
  /** When nodes exchange. */
  enum Kind {
    /** All at once, at the end of a round. */
    ROUND,

    /** Each pair at local steps of its own. */
    SCHEDULE,

    /** Each node with a neighbour drawn now and then. */
    RANDOM
  }

  /**
   * @param step number of the node's own local step that is just made, from 0
   * @param meet takes the neighbours, in order
   */
  void after(int node, long step, IntConsumer meet);

  /**
   * Each edge at its slots, see {@link PeerGraph#slots}.
   *
   * @param localSteps K in a round
   */
  static Meetings scheduled(PeerGraph graph, int localSteps) {
    PeerGraph planned = graph.slots().isEmpty() ? graph.withSlots(localSteps) : graph;
    int last = planned.slots().stream().flatMapToInt(own -> own.stream()).max().orElse(0);
    if (last >= localSteps) {
      throw Flags.LOCAL_STEPS.refusal(
          "the graph's file has edges at local steps up to %d, counted from 0, so a round takes at least %d, got %d"
              .formatted(last, last + 1, localSteps));
    }
    return (node, step, meet) -> {
      for (int k = 0; k < planned.degree(node); k++) {
        if (planned.slots().get(node).get(k) == step % localSteps) {
          meet.accept(planned.neighbours().get(node).get(k));
        }
      }
    };
  }

  /**
   * @param interval local steps between two exchanges that a node begins, on average
   */
  static Meetings drawn(PeerGraph graph, int interval, Seed seed) {
    return (node, step, meet) -> {
      SplittableRandom random = seed.derive("meeting", step).derive("node", node).random();
      if (graph.degree(node) > 0 && random.nextInt(interval) == 0) {
        meet.accept(graph.neighbours().get(node).get(random.nextInt(graph.degree(node))));
      }
    };
  }
}
