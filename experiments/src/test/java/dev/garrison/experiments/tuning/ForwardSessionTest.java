package dev.garrison.experiments.tuning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ReplicaOptions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.types.TFloat32;

class ForwardSessionTest {
  private static final ConfigProto CONFIG = ReplicaOptions.defaults().sessionConfig();

  @Test
  void aWrongKernelThatTheFirstBatchHidesIsFoundLater() {
    Fallbacks fallbacks = new Fallbacks();
    try (ForwardSession session = new ForwardSession(times(3), Optional.of(times(2)), fallbacks)) {
      for (int x = 0; x < 4; x++) {
        try (TFloat32 input = TFloat32.scalarOf((float) x);
            Result result = session.run(7, runner -> runner.feed("x", input).fetch("y"))) {
          assertEquals(2f * x, ((TFloat32) result.get(0)).getFloat());
        }
        assertEquals(x > 0, fallbacks.has("outputs of 7 examples"));
      }
    }
  }

  private static GraphSession times(float factor) {
    try (Graph graph = Graphs.empty()) {
      Ops tf = Ops.create(graph);
      tf.withName("y").math.mul(tf.withName("x").placeholder(TFloat32.class), tf.constant(factor));
      return GraphSession.of(graph.toGraphDef(), own -> new Session(own, CONFIG));
    }
  }
}
