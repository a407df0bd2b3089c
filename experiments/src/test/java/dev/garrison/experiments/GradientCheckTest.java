package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.tuning.GraphSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.types.TFloat32;

class GradientCheckTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(4), 3);
  private static final int BATCH = 5;

  /** Its last layer begins with zeros. */
  private static final class Net implements Model {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return ImmutableList.of(
          new Weight("first", ImmutableList.of(4, 4), Initializers.normal(1)),
          new Weight("last", ImmutableList.of(4, 3), Initializers.constant(0)));
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      Ops tf = pass.tf();
      return tf.linalg.matMul(tf.math.tanh(tf.linalg.matMul(inputs, pass.weight())), pass.weight());
    }
  }

  private final Probe probe = new Probe(new Net(), DATA, Optional.empty(), BATCH);

  @ParameterizedTest
  @CsvSource({
    "Tanh, Tanh, ''",
    "Tanh, Softsign, is off by",
    "TanhGrad, SigmoidGrad, is off by",
    "Tanh, Acosh, not finite",
    "Tanh, L2Loss, fails"
  })
  void aWrongKernelIsFound(String right, String wrong, String said) {
    Function<Graph, Session> open =
        graph -> new Session(graph, ReplicaOptions.defaults().sessionConfig());
    List<GraphSession> opened = new ArrayList<>();
    try (ModelGraph model = new ModelGraph(new Net(), DATA, 0, 0);
        GraphSession written = GraphSession.of(model.graph, open);
        Gradients reference = gradients(model, written)) {
      GraphDef.Builder changed = model.graph.toGraphDef().toBuilder();
      changed.getNodeBuilderList().stream()
          .filter(node -> node.getOp().equals(right))
          .forEach(node -> node.setOp(wrong));
      String fault =
          GradientCheck.fault(
                  probe,
                  reference,
                  () -> {
                    opened.add(GraphSession.of(changed.build(), open));
                    return gradients(model, opened.get(0));
                  },
                  Assertions::fail)
              .orElse("");
      assertEquals(said.isEmpty(), fault.isEmpty(), fault);
      assertTrue(fault.contains(said), fault);
    } finally {
      opened.forEach(GraphSession::close);
    }
  }

  @Test
  void aRectifierThatOneRoundingFlipsIsNoFault() {
    Gradients identity =
        (parameters, batch, seed, out, statistics) -> {
          parameters.copyTo(out);
          return 0;
        };
    float first = probe.results(identity, true, 0)[1][0];
    assertEquals(
        Optional.empty(),
        GradientCheck.fault(
            probe, kinkAt(first), () -> kinkAt(Math.nextDown(first)), Assertions::fail));
    assertTrue(
        GradientCheck.fault(probe, kinkAt(first + 1), () -> kinkAt(first - 1), Assertions::fail)
            .isPresent());
  }

  private static Gradients kinkAt(float kink) {
    return (parameters, batch, seed, out, statistics) -> {
      parameters.copyTo(out);
      out[0] = out[0] > kink ? 1 : 0;
      return 0;
    };
  }

  @Test
  void onlyModelsThatAreNotBundledAreChecked() {
    assertTrue(KernelChecks.areNeeded(new Net(), ReplicaOptions.defaults()));
    assertFalse(KernelChecks.areNeeded(new JvmLogistic(), ReplicaOptions.defaults()));
  }

  private static Gradients gradients(ModelGraph model, GraphSession in) {
    return new GraphGradients(
        model,
        in.graph(),
        in.session(),
        new ReentrantLock(),
        new BatchTensors(DATA, BATCH),
        Optional.empty());
  }
}
