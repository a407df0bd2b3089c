package dev.garrison.experiments.tuning;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Floats;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.testing.Tier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.proto.AttrValue;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.FunctionDef;
import org.tensorflow.proto.GraphDef;
import org.tensorflow.proto.NameAttrList;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.types.TFloat32;

/** The graph as it was written, without oneDNN, is the oracle. */
class TunedGraphTest {
  private final SplittableRandom random = new SplittableRandom(20261229);
  private final Graph graph = Graphs.empty();
  private final Ops tf = Ops.create(graph);
  private final Map<String, TFloat32> fed = new HashMap<>();

  private boolean largeTiles;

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
  @Tag("gate")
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

  @ParameterizedTest
  @CsvSource({"8, 16, 16, SAME", "7, 15, 11, SAME", "9, 13, 18, VALID", "2, 16, 16, SAME"})
  void largeTilesKeepTheTolerance(int batch, int height, int width, String padding) {
    largeTiles = true;
    convolutionsAndTheirGradientsStayTheSame(batch, height, width, 64, 72, 5, 1, padding, true);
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

  /**
   * TensorFlow has no plain gradient of a grouped convolution, so the oracle convolves each group
   * by itself.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("gate")
  void randomConvolutionsAndTheirGradientsStayTheSame(int seed) {
    SplittableRandom draws = new SplittableRandom(seed);
    // Kernels go wrong where sizes are 1, so every third case has one channel and one output column
    boolean edge = seed % 3 == 0;
    int groups = edge ? 1 : pick(draws, 1, 1, 1, 2, 3);
    int channels = edge ? 1 : pick(draws, 1, 1, 1, 3, 16, 48);
    int rows = pick(draws, 1, 2, 3, 5);
    int columns = pick(draws, 1, 3, rows);
    List<Long> strides =
        List.of(1L, (long) pick(draws, 1, 1, 1, 2, 3), (long) pick(draws, 1, 2, 2, 4), 1L);
    String padding = !edge && draws.nextBoolean() ? "SAME" : "VALID";
    Operand<TFloat32> images =
        input(
            pick(draws, 1, 2, 5),
            (long) rows + pick(draws, 0, 1, 4, 13),
            (long) columns + (edge ? 0 : pick(draws, 0, 0, 1, 12)),
            (long) groups * channels);
    Operand<TFloat32> filter =
        input(rows, columns, channels, (long) groups * pick(draws, 2, 8, 17, 48));
    Operand<TFloat32> whole = tf.nn.conv2d(images, filter, strides, padding);
    List<Output<TFloat32>> ofImages = tf.split(tf.constant(3), images, (long) groups).output();
    List<Output<TFloat32>> ofFilter = tf.split(tf.constant(3), filter, (long) groups).output();
    List<Operand<TFloat32>> parts = new ArrayList<>();
    for (int k = 0; k < groups; k++) {
      parts.add(tf.nn.conv2d(ofImages.get(k), ofFilter.get(k), strides, padding));
    }
    Operand<TFloat32> slope = input(whole.shape().asArray());
    assertAgree(
        withGradients(
            groups == 1 ? whole : tf.concat(parts, tf.constant(3)), slope, List.of(images, filter)),
        withGradients(whole, slope, List.of(images, filter)));
  }

  static IntStream seeds() {
    return IntStream.range(0, Tier.choose(30, 400));
  }

  private static int pick(SplittableRandom draws, int... values) {
    return values[draws.nextInt(values.length)];
  }

  @ParameterizedTest
  @CsvSource({"16, 3, 1, false", "16, 5, 1, true", "16, 3, 2, true", "3, 3, 1, true"})
  void onlyAStridedColumnOfOneChannelIsKeptFromOneDnn(
      int height, int width, int channels, boolean fast) {
    Operand<TFloat32> filter = input(3, 3, channels, 8);
    List<String> types =
        assertSameResults(
            tf.nn.conv2d(
                input(5, height, width, channels), filter, List.of(1L, 1L, 2L, 1L), "VALID"),
            List.of(filter));
    assertEquals(fast, types.contains("_MklNativeConv2D"));
  }

  @Test
  void aReplacedNodeKeepsItsControlInputs() {
    Operand<TFloat32> values = input(3);
    tf.withControlDependencies(tf.withName("first").identity(values))
        .withName("shape")
        .shape(values);
    try (Graph scratch = Graphs.empty()) {
      GraphDef tuned =
          TunedGraph.of(graph.toGraphDef(), List.of("shape"), Map.of(), scratch, false);
      NodeDef shape = Iterables.find(tuned.getNodeList(), node -> node.getName().equals("shape"));
      assertEquals("Identity", shape.getOp());
      assertEquals("^first", Iterables.getLast(shape.getInputList()));
    }
  }

  @Test
  void whatXlaCompilesIsLeftAloneWithAllThatItCalls() {
    AttrValue yes = AttrValue.newBuilder().setB(true).build();
    GraphDef.Builder definition = GraphDef.newBuilder();
    for (String name : List.of("marked", "callee", "compiledByItsCall", "ordinary")) {
      FunctionDef.Builder function = definition.getLibraryBuilder().addFunctionBuilder();
      function.getSignatureBuilder().setName(name);
      function
          .addNodeDefBuilder()
          .setOp("MatMul")
          .putAttr("T", AttrValue.newBuilder().setType(DataType.DT_FLOAT).build());
    }
    definition
        .getLibraryBuilder()
        .getFunctionBuilder(0)
        .putAttr("_XlaMustCompile", yes)
        .addNodeDefBuilder()
        .setOp("PartitionedCall")
        .putAttr(
            "f",
            AttrValue.newBuilder().setFunc(NameAttrList.newBuilder().setName("callee")).build());
    definition.addNodeBuilder().setOp("compiledByItsCall").putAttr("_XlaMustCompile", yes);
    OneDnnNodes.choose(definition);
    assertEquals(
        List.of("MatMul", "MatMul", "MatMul", "_MklMatMul"),
        definition.getLibrary().getFunctionList().stream()
            .map(function -> function.getNodeDef(0).getOp())
            .toList());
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
    List<Operand<?>> results = withGradients(output, input(output.shape().asArray()), by);
    results.addAll(List.of(more));
    return assertAgree(results, results);
  }

  private List<Operand<?>> withGradients(
      Operand<TFloat32> output, Operand<TFloat32> slope, List<Operand<TFloat32>> by) {
    List<Operand<?>> results = new ArrayList<>(tf.gradients(tf.math.mul(output, slope), by).dy());
    results.add(output);
    return results;
  }

  private List<String> assertAgree(List<Operand<?>> written, List<Operand<?>> results) {
    assumeTrue(TunedGraph.isAvailable(), "needs Linux on x86-64");
    try (Graph scratch = Graphs.empty();
        Graph plain = Graphs.empty();
        Graph tuned = Graphs.empty()) {
      plain.importGraphDef(PlainKernels.everywhere(graph.toGraphDef()));
      List<String> kept = results.stream().map(result -> result.op().name()).toList();
      GraphDef definition = TunedGraph.of(graph.toGraphDef(), kept, Map.of(), scratch, largeTiles);
      tuned.importGraphDef(definition);
      for (int k = 0; k < results.size(); k++) {
        Operand<?> result = results.get(k);
        float[] expected = compute(plain, written.get(k));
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
