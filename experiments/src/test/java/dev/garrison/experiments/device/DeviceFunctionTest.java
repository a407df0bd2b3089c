package dev.garrison.experiments.device;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.aggregators.space.Term;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Spaces;
import dev.garrison.experiments.graphs.TensorAllocator;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class DeviceFunctionTest {
  private static TensorFlowDevice device(boolean compiles) {
    return new TensorFlowDevice(ReplicaOptions.defaults().sessionConfig(), false, compiles);
  }

  private static float[] result(TensorFlowDevice device, DeviceFunction function, float... values) {
    try (DeviceTensor input = device.upload(values);
        DeviceTensor output = function.call(List.of(input)).getFirst()) {
      float[] result = new float[device.context.size(output)];
      device.download(output, result);
      return result;
    }
  }

  @Test
  @Tag("gate")
  void whatXlaRefusesRunsOnTensorFlowsKernels() {
    try (TensorFlowDevice device = device(true)) {
      DeviceFunction text =
          device.defineModel(
              "a text",
              false,
              graph -> {
                Ops tf = graph.tf();
                graph.output(tf.strings.toNumber(tf.dtypes.asString(graph.vectors(1).getFirst())));
              });
      DeviceFunction square =
          device.defineModel(
              "a square",
              false,
              graph -> graph.output(graph.tf().math.square(graph.vectors(1).getFirst())));
      assertArrayEquals(new float[] {1.5f, -2}, result(device, text, 1.5f, -2));
      assertArrayEquals(new float[] {2.25f, 4}, result(device, square, 1.5f, -2));
      assertFalse(text.isCompiled());
      assertTrue(square.isCompiled());
    }
  }

  @Test
  @Tag("gate")
  void compiledFormulasKeepRoundingAndWhatIsNotFinite() {
    Term x = Term.row(0);
    Formula formula =
        Formula.of(
            x.wide().times(Term.number(0)).narrow().wide().over(Term.number(0)),
            x.minus(x),
            x.times(Term.constant(0)),
            x.isFinite().choose(x, Term.constant(7)));
    Row[] in = Row.ofEach(new float[] {3e38f, Float.NaN, Float.NEGATIVE_INFINITY, 2});
    float[][] expected = new float[4][4];
    float[][] actual = new float[4][4];
    RowSpace.heap().evaluate(formula, new double[] {4}, in, Row.ofEach(expected));
    TensorFlowDevice device = device(true);
    try (DeviceSpace<DeviceTensor> space = new DeviceSpace<>(device, _ -> {})) {
      space.evaluate(formula, new double[] {4}, in, Row.ofEach(actual));
      assertEquals(1, device.compiledFunctions());
    }
    assertArrayEquals(expected, actual);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("gate")
  void productsAddUpOverSlabsAndBlocks(boolean compiles) {
    float[][] rows = new float[4][5300];
    Random random = new Random(1);
    for (float[] row : rows) {
      for (int c = 0; c < row.length; c++) {
        row[c] = random.nextFloat();
      }
    }
    rows[1][5299] = 3e38f;
    Optional<Row> centre = Optional.of(Row.of(rows[3]));
    double[][] expected = RowSpace.heap().products(Row.ofEach(rows[0], rows[1], rows[2]), centre);
    try (TensorFlowDevice device = device(compiles)) {
      List<DeviceTensor> vectors = Arrays.stream(rows).map(device::upload).toList();
      double[][] actual =
          new Products(device, 3 * 2048)
              .of(vectors.subList(0, 3), Optional.of(vectors.get(3)), 5300);
      vectors.forEach(device::free);
      for (int i = 0; i < 3; i++) {
        for (int j = 0; j < 3; j++) {
          assertEquals(expected[i][j], actual[i][j], 1e-11 * Math.abs(expected[i][j]));
        }
      }
      assertEquals(compiles ? 2 : 0, device.compiledFunctions());
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 2, VALID", "3, 2, SAME", "3, 1, SAME", "2, 3, VALID"})
  void aPoolsGradientGoesToTheFirstLargestValue(int window, int stride, String padding) {
    // With ties
    float[] images = new float[2 * 6 * 7 * 3];
    Random random = new Random(1);
    for (int k = 0; k < images.length; k++) {
      images[k] = random.nextInt(-3, 1);
    }
    Consumer<FunctionGraph> gradient =
        graph -> {
          Ops tf = graph.tf();
          Operand<TFloat32> x = tf.reshape(graph.vectors(1).getFirst(), tf.array(2, 6, 7, 3));
          Operand<TFloat32> y =
              tf.nn.maxPool(
                  x, tf.array(1, window, window, 1), tf.array(1, stride, stride, 1), padding);
          graph.output(
              tf.scope()
                  .opBuilder("MaxPoolGrad", "MaxPoolGrad")
                  .addInput(x.asOutput())
                  .addInput(y.asOutput())
                  .addInput(tf.math.sub(y, tf.constant(1f)).asOutput())
                  .setAttr("ksize", new long[] {1, window, window, 1})
                  .setAttr("strides", new long[] {1, stride, stride, 1})
                  .setAttr("padding", padding)
                  .build()
                  .output(0));
        };
    assertReplacedByItsEqual(gradient, images);
  }

  @Test
  void crossEntropiesAndBiasesAreReplacedByTheirEquals() {
    assertReplacedByItsEqual(
        graph -> {
          Ops tf = graph.tf();
          Operand<TFloat32> logits = tf.reshape(graph.vectors(1).getFirst(), tf.array(2, 3));
          var sparse = tf.nn.sparseSoftmaxCrossEntropyWithLogits(logits, tf.array(2L, 0L));
          var dense =
              tf.nn.softmaxCrossEntropyWithLogits(
                  logits, tf.constant(new float[][] {{0.1f, 0.9f, 0}, {0, 0, 1}}));
          graph.output(
              tf.concat(
                  List.of(
                      sparse.loss(),
                      dense.loss(),
                      tf.nn.biasAddGrad(sparse.backprop()),
                      tf.nn.biasAddGrad(dense.backprop())),
                  tf.constant(0)));
        },
        1,
        -2,
        0.5f,
        0,
        200,
        3);
  }

  private static void assertReplacedByItsEqual(Consumer<FunctionGraph> definition, float... input) {
    String replaced = OrderedKernels.in(FunctionGraph.build("f", definition)).toString();
    assertFalse(
        Pattern.compile("op: \"(MaxPoolGrad|BiasAddGrad|\\w*Entropy)").matcher(replaced).find());
    try (TensorFlowDevice device = device(false)) {
      assertArrayEquals(
          result(device, device.define("the kernels", definition), input),
          result(device, device.defineModel("their replacements", false, definition), input),
          1e-4f);
    }
  }

  @Test
  void onlyAGpuHasAMemoryOfItsOwn() {
    try (TensorFlowDevice device = device(false)) {
      assertTrue(device.memory().isEmpty());
      assertTrue(device.context.memoryLimit() > 0);
    }
  }

  @Test
  void aValueOfTheVariableThatIsNotUnderstoodIsRefused() {
    System.setProperty(Spaces.PROPERTY, "gpu");
    try {
      assertEquals(
          "GARRISON_ROWS: expected device or heap; correct it, or unset it",
          assertThrows(UserException.class, () -> Spaces.open(ReplicaOptions.defaults()))
              .getMessage());
    } finally {
      System.clearProperty(Spaces.PROPERTY);
    }
  }

  /** The setter's name is that of a function of C++, which a new TensorFlow may change. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void theLibraryHasTheSwitchForTf32() {
    TensorAllocator.initialize();
    assertDoesNotThrow(GpuSettings::chooseFloat32);
  }
}
