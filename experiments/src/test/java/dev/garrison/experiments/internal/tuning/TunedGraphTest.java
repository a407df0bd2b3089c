package dev.garrison.experiments.internal.tuning;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.primitives.Floats;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ReplicaOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.types.TFloat32;

/** The graph as it was written is the oracle. */
class TunedGraphTest {
  private final SplittableRandom random = new SplittableRandom(20261229);
  private final Graph graph = Graphs.empty();
  private final Ops tf = Ops.create(graph);
  private final Map<String, TFloat32> fed = new HashMap<>();

  @AfterEach
  void close() {
    fed.values().forEach(TFloat32::close);
    graph.close();
  }

  @ParameterizedTest
  @CsvSource({
    // Batch, height, width, channels, filters, their side, stride, padding, whether it is
    // Winograd's
    "4, 16, 16, 40, 48, 3, 1, SAME, true",
    "9, 16, 16, 64, 40, 3, 1, SAME, true",
    "6, 15, 11, 48, 64, 3, 1, SAME, true",
    "6, 13, 18, 64, 48, 3, 1, VALID, true",
    "16, 4, 4, 96, 96, 3, 1, SAME, true",
    "25, 12, 12, 20, 50, 5, 1, VALID, true",
    "4, 9, 14, 32, 64, 5, 1, SAME, true",
    "4, 16, 16, 40, 48, 3, 2, SAME, false",
    "4, 16, 16, 3, 8, 3, 1, SAME, false",
    "1, 5, 5, 64, 64, 1, 1, VALID, false"
  })
  void convolutionsAndTheirGradientsStayTheSame(
      int batch,
      int height,
      int width,
      int channels,
      int filters,
      int side,
      long stride,
      String padding,
      boolean tiled) {
    Operand<TFloat32> images = input(batch, height, width, channels);
    Operand<TFloat32> filter = input(side, side, channels, filters);
    List<String> types =
        assertSameResults(
            tf.nn.conv2d(images, filter, List.of(1L, stride, stride, 1L), padding),
            List.of(images, filter));
    assertEquals(tiled ? 3 : 0, types.stream().filter("_MklBatchMatMulV2"::equals).count());
    assertEquals(
        tiled ? 0 : 3, types.stream().filter(type -> type.startsWith("_MklNativeConv2D")).count());
  }

  @Test
  void normalizationAndPoolingStayTheSame() {
    Operand<TFloat32> images = input(3, 7, 6, 5);
    Operand<TFloat32> scale = input(5);
    Operand<TFloat32> none = tf.constant(new float[0]);
    var normalized = tf.nn.fusedBatchNorm(images, scale, input(5), none, none);
    Operand<TFloat32> pooled =
        tf.scope()
            .opBuilder("MaxPool", "pool")
            .addInput(normalized.y())
            .setAttr("ksize", new long[] {1, 3, 3, 1})
            .setAttr("strides", new long[] {1, 2, 2, 1})
            .setAttr("padding", "SAME")
            .build()
            .output(0);
    List<String> types =
        assertSameResults(
            pooled, List.of(images, scale), normalized.batchMean(), normalized.batchVariance());
    assertTrue(
        types.containsAll(List.of("_MklNativeMaxPoolGrad", "_MklNativeFusedBatchNormGradV3")),
        types.toString());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "2, 3"})
  void depthwiseConvolutionsStayTheSame(long stride, int multiplier) {
    Operand<TFloat32> images = input(2, 7, 6, 5);
    Operand<TFloat32> filter = input(3, 3, 5, multiplier);
    List<String> types =
        assertSameResults(
            tf.nn.depthwiseConv2dNative(images, filter, List.of(1L, stride, stride, 1L), "SAME"),
            List.of(images, filter));
    assertEquals(3, types.stream().filter(type -> type.startsWith("_MklNativeDepthwise")).count());
  }

  private Operand<TFloat32> input(long... sizes) {
    Shape shape = Shape.of(sizes);
    Operand<TFloat32> input = tf.placeholder(TFloat32.class, Placeholder.shape(shape));
    float[] values = Floats.toArray(random.doubles(shape.size(), -1, 1).boxed().toList());
    fed.put(input.op().name(), TFloat32.tensorOf(shape, DataBuffers.of(values, true, false)));
    return input;
  }

  /** Returns the tuned graph's types of operation. */
  private List<String> assertSameResults(
      Operand<TFloat32> output, List<Operand<TFloat32>> by, Operand<?>... more) {
    assumeTrue(TunedGraph.isAvailable(), "needs Linux on x86-64");
    List<Operand<?>> results = new ArrayList<>(List.of(more));
    results.add(output);
    results.addAll(tf.gradients(tf.math.mul(output, input(output.shape().asArray())), by).dy());
    try (Graph scratch = Graphs.empty();
        Graph tuned = Graphs.empty()) {
      List<String> kept = results.stream().map(result -> result.op().name()).toList();
      GraphDef definition = TunedGraph.of(graph.toGraphDef(), kept, Map.of(), scratch);
      tuned.importGraphDef(definition);
      for (Operand<?> result : results) {
        float[] expected = compute(graph, result);
        // Sums of a thousand floats, whose roundings the transforms enlarge about tenfold
        float tolerance = 2e-5f * Math.max(Floats.max(expected), -Floats.min(expected));
        assertArrayEquals(expected, compute(tuned, result), tolerance, result.op().name());
      }
      return definition.getNodeList().stream().map(NodeDef::getOp).toList();
    }
  }

  private float[] compute(Graph in, Operand<?> wanted) {
    try (Session session = new Session(in, ReplicaOptions.defaults().sessionConfig())) {
      Session.Runner runner = session.runner().fetch(wanted.op().name(), wanted.asOutput().index());
      fed.forEach(runner::feed);
      try (Result result = runner.run()) {
        float[] values = new float[(int) result.get(0).size()];
        result.get(0).asRawTensor().data().asFloats().read(values);
        return values;
      }
    }
  }
}
