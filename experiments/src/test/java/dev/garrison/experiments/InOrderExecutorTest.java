package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.Mlp;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.types.TFloat32;

class InOrderExecutorTest {
  private final Graph graph = Graphs.empty();
  private final Ops tf = Ops.create(graph);
  private final Operand<TFloat32> x = tf.placeholder(TFloat32.class);

  @AfterEach
  void close() {
    graph.close();
  }

  private float atThree(Operand<TFloat32> wanted) {
    try (Session session =
            new Session(graph, InOrderExecutor.config(graph, ReplicaOptions.defaults()));
        TFloat32 three = TFloat32.scalarOf(3);
        Result result = session.runner().feed(x, three).fetch(wanted).run()) {
      return ((TFloat32) result.get(0)).getFloat();
    }
  }

  @Test
  void aPlainNetGetsItUnlessItMayRunOnAGpu() {
    try (ModelGraph net =
        new ModelGraph(new Mlp("3", Cnn.Init.HE), new DataShape(ImmutableList.of(4), 2), 0, 0)) {
      for (boolean gpu : new boolean[] {false, true}) {
        ConfigProto config = InOrderExecutor.config(net.graph, new ReplicaOptions(1, gpu, 0, 0));
        assertEquals(gpu, config.getExperimental().getExecutorType().isEmpty());
      }
    }
  }

  @Test
  void aGraphWithABranchStillRuns() {
    var branch = tf.switchCond(x, tf.math.greater(x, tf.constant(0f)));
    assertEquals(
        9,
        atThree(
            tf.merge(
                    List.<Operand<TFloat32>>of(
                        branch.outputFalse(), tf.math.square(branch.outputTrue())))
                .output()));
  }

  @Test
  void aGraphThatAccumulatesStillRuns() {
    assertEquals(6, atThree(tf.math.accumulateN(List.of(x, x), Shape.scalar())));
  }

  @Test
  void aSumOfManyTermsKeepsTheExecutorOfRemoteSessions() {
    tf.math.addN(List.of(x, x, x));
    ReplicaOptions options = ReplicaOptions.defaults();
    assertEquals(options.sessionConfig(), InOrderExecutor.config(graph, options));
  }
}
