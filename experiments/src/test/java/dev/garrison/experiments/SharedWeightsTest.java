package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.tuning.GraphSession;
import dev.garrison.experiments.tuning.TunedGraph;
import dev.garrison.experiments.tuning.WeightForms;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** The same session without shared weights is the oracle. */
class SharedWeightsTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(28, 28, 1), 10);
  private static final Model NET = new Cnn(20, 50, 500, Cnn.Init.HE);
  private static final int BATCH = 25;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("gate")
  void gradientsKeepTheirBitsWhileTheParametersChange(boolean withOffsets) {
    assumeTrue(TunedGraph.isAvailable(), "needs Linux on x86-64");
    try (ModelGraph model = new ModelGraph(NET, DATA, 0, 0, withOffsets);
        GraphSession session = tuned(model);
        SharedWeights shared = SharedWeights.of(session, model.parameters).orElseThrow();
        Gradients sharing = gradients(model, session, Optional.of(shared));
        Gradients alone = gradients(model, session, Optional.empty());
        ParameterBuffers buffers = new ParameterBuffers(model.dimension);
        Parameters other = buffers.copyOf(weights(9))) {
      assertEquals(
          List.of("_MklMatMul", "_MklMatMul", "Slice"),
          shared.feeds().stream().map(feed -> feed.op().type()).toList());
      for (int step = 0; step < 2; step++) {
        // Both steps have their values in the same tensor
        try (Parameters at = buffers.copyOf(weights(step))) {
          assertArrayEquals(gradient(alone, at), gradient(sharing, at));
          assertTrue(shared.tryReserve(at));
          assertFalse(shared.tryReserve(other));
          assertArrayEquals(gradient(alone, other), gradient(sharing, other));
          assertArrayEquals(gradient(alone, at), gradient(sharing, at));
          shared.release();
        }
      }
      assertTrue(shared.tryReserve(other), "no gradient has kept its reservation");
      shared.release();
    }
  }

  @ParameterizedTest
  @CsvSource({
    // Where the weight begins, its length, the terms of a sum, whether it is shared
    "1, 400000, 2, true",
    "16, 400001, 2, true",
    "16, 400000, 2, false",
    "0, 400001, 2, false",
    "1, 100000, 2, false",
    "1, 30000000, 2, false",
    "1, 400000, 3, false"
  })
  void onlyCopiesOfModerateSizeAreSharedAndOnlyIfNoSumCanChange(
      int from, int length, int terms, boolean shared) {
    try (Graph graph = Graphs.empty()) {
      Ops tf = Ops.create(graph);
      Operand<TFloat32> flat = ModelGraph.placeholder(tf, "flat", Shape.of(from + length));
      Operand<TFloat32> weight = tf.slice(flat, tf.array(from), tf.array(length));
      tf.math.addN(Collections.nCopies(terms, weight));
      assertEquals(shared, WeightForms.in(graph, "flat").isPresent());
    }
  }

  private static float[] weights(int seed) {
    return Initializers.parameters(NET.weights(DATA), new Seed(seed));
  }

  private static GraphSession tuned(ModelGraph model) {
    List<String> kept = model.fetches(true, true).stream().map(end -> end.op().name()).toList();
    Map<String, Long> lengths = Map.of("inputs", (long) BATCH, "targets", (long) BATCH);
    try (Graph scratch = Graphs.empty()) {
      return GraphSession.of(
          TunedGraph.of(model.graph.toGraphDef(), kept, lengths, scratch, false),
          graph -> new Session(graph, ReplicaOptions.defaults().sessionConfig()));
    }
  }

  private static Gradients gradients(
      ModelGraph model, GraphSession in, Optional<SharedWeights> shared) {
    GraphGradients gradients =
        new GraphGradients(
            model,
            in.graph(),
            in.session(),
            new ReentrantLock(),
            new BatchTensors(DATA, BATCH),
            shared);
    if (model.offsets != null) {
      gradients.setOffsets(new float[] {0, 1, 2, 3, 4, 5, 6, 7, 8, 9});
    }
    return gradients;
  }

  private static float[] gradient(Gradients by, Parameters at) {
    Batch batch = new Batch(DATA, BATCH);
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < batch.inputs().length; i++) {
      batch.inputs()[i] = random.nextFloat();
    }
    float[] gradient = new float[at.dimension()];
    float loss = by.gradient(at, batch, new Seed(0), gradient, new float[0]);
    assertEquals(loss, by.gradient(at, batch, new Seed(0), new float[0], new float[0]));
    return gradient;
  }
}
