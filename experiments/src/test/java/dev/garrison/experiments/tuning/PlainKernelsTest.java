package dev.garrison.experiments.tuning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.types.TFloat32;

/** TensorFlow reads its switch for oneDNN once, so this needs a process of its own. */
@Tag("process")
class PlainKernelsTest {
  @Test
  @Tag("gate")
  void theReferenceRunsNoConvolutionOfOneDnnWhereTensorFlowWould()
      throws IOException, InterruptedException {
    assumeTrue(TunedGraph.isAvailable(), "needs Linux on x86-64");
    ProcessBuilder program = OwnJvm.brief(Convolutions.class);
    program.environment().putAll(Map.of("TF_ENABLE_ONEDNN_OPTS", "1", "ONEDNN_VERBOSE", "1"));
    Outcome outcome = Outcome.of(program);
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains("plain by default: false"), outcome.out());
    // oneDNN logs each convolution with its numbers of channels
    assertEquals(
        List.of(true, false, false),
        Stream.of("ic1oc5", "ic1oc6", "ic1oc7").map(outcome.out()::contains).toList(),
        outcome.out());
  }

  static final class Convolutions {
    private static final ConfigProto CONFIG = ReplicaOptions.defaults().sessionConfig();

    private Convolutions() {}

    public static void main(String[] none) {
      System.out.println("plain by default: " + PlainKernels.areDefault(CONFIG));
      convolve(9, 5, PlainKernels::whereFaulty);
      convolve(3, 6, PlainKernels::whereFaulty);
      convolve(9, 7, graph -> PlainKernels.everywhere(graph.toGraphDef()));
    }

    private static void convolve(int width, int filters, Function<Graph, GraphDef> rewrite) {
      Shape shape = Shape.of(2, 16, width, 1);
      try (Graph graph = Graphs.empty();
          TFloat32 images = TFloat32.tensorOf(shape)) {
        Ops tf = Ops.create(graph);
        tf.withName("y")
            .nn
            .conv2d(
                tf.withName("x").placeholder(TFloat32.class, Placeholder.shape(shape)),
                tf.fill(tf.array(3, 3, 1, filters), tf.constant(1f)),
                List.of(1L, 1L, 2L, 1L),
                "VALID");
        try (GraphSession in =
            GraphSession.of(rewrite.apply(graph), own -> new Session(own, CONFIG))) {
          in.session().runner().feed("x", images).fetch("y").run().close();
        }
      }
    }
  }
}
