package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.experiments.tuning.TunedGraph;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.QuickCases;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;

/** A process with TensorFlow's memory pool works even if it opens a session before any tensor. */
@Tag("gate")
class EmptyTensorsTest {
  public static void main(String[] args) {
    switch (args[0]) {
      case "graph" -> openSession(Graphs.empty());
      case "devices" -> Devices.gpuCount(1);
      default -> openSession(new Graph());
    }
    try (Graph graph = Graphs.empty();
        Graph scratch = Graphs.empty()) {
      Ops tf = Ops.create(graph);
      tf.withName("sizes").shape(tf.constant(1f));
      TunedGraph.of(graph.toGraphDef(), List.of("sizes"), Map.of(), scratch, false);
      if (!args[0].equals("plugin")) {
        assertEquals(0, tf.constant(new long[0]).shape().size());
      }
    }
  }

  private static void openSession(Graph graph) {
    try (graph) {
      new Session(graph).close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"graph", "devices", "plugin"})
  @QuickCases({1, 3})
  void aScalarHasItsEmptyShape(String firstSession) throws Exception {
    ProcessBuilder jvm = OwnJvm.brief(EmptyTensorsTest.class, firstSession);
    jvm.environment().put("TF_CPU_ALLOCATOR_USE_BFC", "true");

    Outcome outcome = Outcome.of(jvm);

    assertEquals(0, outcome.status(), outcome.err());
  }
}
