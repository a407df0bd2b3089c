package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dev.garrison.core.DataShape;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;

/**
 * A graph that gives the factors of each slot's gradient, and combines no two slots. It is only for
 * dense layers without dropout, whose kernels compute each row from that row alone. Any thread.
 *
 * @param graph closed with this
 * @param slots the examples per run, which depends only on the model
 * @param feeds the parameters, inputs, targets and seed
 * @param fetches the losses, and then each weight's factors, with a row for each slot
 * @param outer for each weight, whether it has the two factors of an outer product, or one
 */
record SlotGraph(
    Graph graph, int slots, List<Operand<?>> feeds, List<Operand<?>> fetches, List<Boolean> outer)
    implements AutoCloseable {
  private static final int FEWEST_SLOTS = 8;
  private static final int MOST_SLOTS = 128;

  /** More slots share a call's overhead, but more stay blank, which costs a large model more. */
  private static final double SLOTS_OF_ONE_PARAMETER = 1 << 14;

  /** Builds it; empty if the model needs one call per example. */
  static Optional<SlotGraph> of(Model model, DataShape data) {
    Graph graph = Graphs.empty();
    Optional<SlotGraph> built = Optional.empty();
    try {
      Ops tf = Ops.create(graph);
      built =
          ExampleGraph.of(graph, tf, model, data)
              .filter(examples -> examples.values() == 0 && !draws(graph))
              .map(examples -> build(graph, tf, examples));
      return built;
    } finally {
      if (built.isEmpty()) {
        graph.close();
      }
    }
  }

  /** The masks of one call would follow from one seed, and so not be independent. */
  private static boolean draws(Graph graph) {
    return Streams.stream(graph.operations()).anyMatch(op -> op.type().contains("Random"));
  }

  private static SlotGraph build(Graph graph, Ops tf, ExampleGraph examples) {
    ImmutableList.Builder<Operand<?>> fetches = ImmutableList.builder();
    fetches.add(examples.losses());
    for (ExampleGradients weight : examples.gradients()) {
      // The first factor may be the inputs, and TensorFlow does not fetch what it is fed
      weight.left().ifPresent(left -> fetches.add(tf.identity(left)));
      fetches.add(tf.identity(weight.right()));
    }
    double best = SLOTS_OF_ONE_PARAMETER / Math.sqrt((double) examples.feeds().get(0).size());
    return new SlotGraph(
        graph,
        Integer.highestOneBit((int) Math.max(FEWEST_SLOTS, Math.min(MOST_SLOTS, best))),
        examples.feeds(),
        fetches.build(),
        examples.gradients().stream().map(weight -> weight.left().isPresent()).toList());
  }

  @Override
  public void close() {
    graph.close();
  }
}
