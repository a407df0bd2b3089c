package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * A graph that sums the clipped gradients of a batch's examples in one forward and one backward
 * pass. It leaves out the examples whose norms single precision cannot be trusted with. Any thread.
 *
 * @param graph closed with this
 * @param size the examples per run, which never depends on the data
 * @param feeds the parameters, inputs, targets, seed, number of examples that count, and norm C
 * @param fetches the examples' losses, a 1 for each example in the sum, and the parts of the sum,
 *     which mean nothing if it has no example
 */
record ClippingGraph(
    Graph graph, int size, ImmutableList<Operand<?>> feeds, ImmutableList<Operand<?>> fetches)
    implements AutoCloseable {
  /**
   * Below this, a product of two squares does not overflow, and an underflow hides far less than
   * C².
   */
  private static final float LARGEST_SQUARE = 1e14f;

  /** The norm is this much of C, which leaves room for rounding. */
  private static final float MARGIN = 1 - 0x1p-16f;

  /** A run of dense layers has a fixed cost per parameter, so long runs are faster. */
  private static final int MOST_DENSE_EXAMPLES = 512;

  /**
   * Every run has a multiple of this many examples. Matrix products work on tiles of 4, 6 or 8
   * rows, and round a partial tile otherwise. One added example moves the later ones, and hostile
   * parameters could magnify such roundings until it changed all their gradients. The softmax has
   * no such tiles, so a site with a budget does not use this graph.
   */
  private static final int TILE = 24;

  /** Limits the memory for the patches and the kernels' gradients of one run. */
  private static final long MOST_VALUES = 1 << 23;

  /**
   * Builds it; empty if the model needs one call per example, as with tied weights or decay of its
   * own.
   *
   * @param model has no running averages
   * @param batchSize about how many examples a sum will have
   */
  static Optional<ClippingGraph> of(Model model, DataShape data, int batchSize) {
    Graph graph = Graphs.empty();
    Optional<ClippingGraph> built = Optional.empty();
    try {
      Ops tf = Ops.create(graph);
      Operand<TFloat32> count = ModelGraph.placeholder(tf, "count", Shape.scalar());
      Operand<TFloat32> clip = ModelGraph.placeholder(tf, "clip", Shape.scalar());
      built =
          ExampleGraph.of(graph, tf, model, data)
              .filter(examples -> TILE * examples.values() <= MOST_VALUES)
              .map(examples -> build(graph, tf, examples, batchSize, count, clip));
      return built;
    } finally {
      if (built.isEmpty()) {
        graph.close();
      }
    }
  }

  private static ClippingGraph build(
      Graph graph,
      Ops tf,
      ExampleGraph examples,
      int batchSize,
      Operand<TFloat32> count,
      Operand<TFloat32> clip) {
    // With convolutions, longer runs are no faster, and the last one needs more padding
    int size = examples.values() == 0 ? denseSize(batchSize) : TILE;
    ImmutableList.Builder<Operand<?>> feeds = ImmutableList.builder();
    feeds.addAll(examples.feeds()).add(count, clip);
    ImmutableList.Builder<Operand<?>> fetches = ImmutableList.builder();
    fetches.add(examples.losses()).addAll(clippedSum(tf, examples.gradients(), size, count, clip));
    return new ClippingGraph(graph, size, feeds.build(), fetches.build());
  }

  /** The size with which the fewest runs hold most Poisson samples of this mean size. */
  private static int denseSize(int batchSize) {
    double roomy = batchSize + 1.5 * Math.sqrt(batchSize);
    return TILE * (int) Math.ceil(roomy / Math.ceil(roomy / MOST_DENSE_EXAMPLES) / TILE);
  }

  /** Returns which examples are in the sum, and then the sum of each weight. */
  private static List<Operand<?>> clippedSum(
      Ops tf,
      List<ExampleGradients> gradients,
      int size,
      Operand<TFloat32> count,
      Operand<TFloat32> clip) {
    List<Operand<TFloat32>> factors = new ArrayList<>();
    List<Operand<TFloat32>> squares = new ArrayList<>();
    for (ExampleGradients ofWeight : gradients) {
      List<Operand<TFloat32>> own = ofWeight.squares(tf);
      factors.addAll(own);
      squares.add(own.stream().reduce(tf.math::mul).orElseThrow());
    }
    Operand<TInt32> places = tf.range(tf.constant(0), tf.constant(size), tf.constant(1));
    Operand<TBool> included =
        tf.math.logicalAnd(
            tf.math.less(tf.dtypes.cast(places, TFloat32.class), count),
            tf.math.less(
                factors.stream().reduce(tf.math::add).orElseThrow(), tf.constant(LARGEST_SQUARE)));
    Operand<TFloat32> marks = tf.dtypes.cast(included, TFloat32.class);
    Operand<TFloat32> norms = tf.math.sqrt(squares.stream().reduce(tf.math::add).orElseThrow());
    Operand<TFloat32> limit = tf.math.mul(clip, tf.constant(MARGIN));
    Operand<TFloat32> scales =
        tf.reshape(
            tf.select(included, tf.math.div(limit, tf.math.maximum(limit, norms)), marks),
            tf.array(-1, 1));
    // Zero times NaN is NaN, so an included example stands in for the others, with a scale of zero
    Operand<TInt32> examples =
        tf.select(included, places, tf.math.argMax(marks, tf.constant(0), TInt32.class));
    List<Operand<?>> results = new ArrayList<>(List.of(marks));
    gradients.forEach(ofWeight -> results.add(ofWeight.sum(tf, examples, scales)));
    return results;
  }

  @Override
  public void close() {
    graph.close();
  }
}
