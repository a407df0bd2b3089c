package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.LoggedWarnings;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.CnnNorm;
import dev.garrison.experiments.models.Cnnet;
import dev.garrison.experiments.models.Gossipnet;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.models.LayeredModel;
import dev.garrison.experiments.models.Layers;
import dev.garrison.experiments.models.Lenet;
import dev.garrison.experiments.models.Linregnet;
import dev.garrison.experiments.models.Mlp;
import dev.garrison.experiments.models.Norm;
import dev.garrison.experiments.models.OpacusCnn;
import dev.garrison.experiments.models.Resnet18;
import dev.garrison.experiments.models.Torchnet;
import dev.garrison.testing.QuickCases;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class ClippedSumTest {
  private static final Seed SEED = new Seed(5);
  private static final int LANE = 16;
  private static final DataShape POINTS = new DataShape(ImmutableList.of(3), 3);
  private static final DataShape IMAGES = new DataShape(ImmutableList.of(15, 18, 2), 3);
  private static final DataShape SMALL = new DataShape(ImmutableList.of(6, 6, 1), 3);
  private static final DataShape COLOURED = new DataShape(ImmutableList.of(32, 32, 3), 3);
  private static final Model MLP = new Mlp("7-5", Cnn.Init.PYTORCH);
  private static final float[] HOSTILE = {
    0, 1e-30f, 1e5f, 1e12f, -1e25f, Float.MAX_VALUE, Float.NEGATIVE_INFINITY, Float.NaN
  };

  record Case(Model model, DataShape data, OneDnn oneDnn, boolean batched) {}

  static List<Case> cases() {
    return List.of(
        new Case(MLP, POINTS, OneDnn.ALWAYS, true),
        new Case(new OpacusCnn(), IMAGES, OneDnn.ALWAYS, true),
        new Case(new JvmLogistic(), POINTS, OneDnn.ALWAYS, true),
        new Case(new Linregnet(), new DataShape(ImmutableList.of(3), 0), OneDnn.AUTO, true),
        new Case(new TiedAndMixing(false), POINTS, OneDnn.AUTO, false),
        new Case(new OwnLayers(), SMALL, OneDnn.ALWAYS, true),
        new Case(new OpacusCnn(), IMAGES, OneDnn.AUTO, true),
        new Case(new Lenet(), new DataShape(ImmutableList.of(28, 28, 1), 3), OneDnn.ALWAYS, true),
        new Case(new Cnnet(), IMAGES, OneDnn.ALWAYS, true),
        new Case(
            new Gossipnet(OptionalInt.of(1), OptionalInt.empty()), SMALL, OneDnn.ALWAYS, false),
        new Case(
            new Gossipnet(OptionalInt.empty(), OptionalInt.of(1)), SMALL, OneDnn.ALWAYS, false));
  }

  @ParameterizedTest
  @MethodSource("cases")
  @QuickCases({1, 2, 3, 4, 5, 6})
  @Tag("gate")
  void equalsOneCallPerExampleAndBoundsEveryRow(Case given) {
    assertEquals(given.batched(), isBatched(given.model(), given.data()));
    try (Setup net =
        new Setup(given.model(), given.data(), given.oneDnn(), ReplicaOptions.defaults())) {
      Batch batch = batch(given.data(), 35);
      for (double clip : new double[] {1e-6, 1.5, 1e6}) {
        for (int count : new int[] {35, 0, 1, LANE}) {
          assertClose(net.oracle(batch, count, clip), net.sum(batch, count, clip));
        }
      }
      int features = given.data().features();
      for (int others : new int[] {2 * LANE, 20, 0}) {
        double[] without = net.sum(batch, others, 0.5);
        for (float value : HOSTILE) {
          Arrays.fill(batch.inputs(), others * features, others * features + 2, value);
          double[] with = net.sum(batch, others + 1, 0.5);
          assertClose(net.oracle(batch, others + 1, 0.5), with);
          // Double precision rounds too
          assertTrue(norm(minus(with, without)) <= 0.5 + 1e-12, "a row with " + value);
        }
        assertArrayEquals(without, net.sum(batch, others, 0.5));
      }
      assertClose(net.oracle(batch, 35, 0.5), net.sum(batch, 35, 0.5));
    }
  }

  @Test
  @Tag("gate")
  void anExampleHasTheSameBitsAtEveryPlace() {
    for (Model model : List.of(MLP, new OpacusCnn(), new OwnLayers())) {
      try (Setup net = new Setup(model, IMAGES)) {
        Batch one = batch(IMAGES, 1);
        for (int place = 1; place < 26; place++) {
          Batch batch = new Batch(IMAGES, place + 1);
          Arrays.fill(batch.inputs(), Float.NaN);
          System.arraycopy(
              one.inputs(), 0, batch.inputs(), place * IMAGES.features(), IMAGES.features());
          batch.targets()[place] = one.targets()[0];
          assertArrayEquals(
              net.sum(one, 1, 1e6), net.sum(batch, place + 1, 1e6), model + " at " + place);
        }
      }
    }
  }

  @Test
  void noParametersLiftAnExampleAboveTheNorm() {
    SplittableRandom random = SEED.random();
    try (Setup net = new Setup(MLP, POINTS)) {
      Batch one = new Batch(POINTS, 1);
      float[] weights = new float[net.replica.dimension()];
      for (int trial = 0; trial < 1000; trial++) {
        for (float[] values : List.of(weights, one.inputs())) {
          double scale = 1;
          for (int k = 0; k < values.length; k++) {
            scale = k % 24 == 0 ? Math.pow(10, random.nextInt(-25, 25)) : scale;
            values[k] = (float) (scale * random.nextGaussian());
          }
        }
        double[] sum = new double[weights.length];
        double clip = Math.pow(10, random.nextInt(-5, 6));
        try (Parameters hostile = Parameters.copyOf(weights)) {
          net.lane.addClipped(hostile, one, 1, SEED, clip, sum);
        }
        assertTrue(norm(sum) <= clip * (1 + 1e-12), "trial " + trial);
      }
    }
  }

  @Test
  void withDropoutEachExampleIsClippedUnderItsOwnMask() {
    assertTrue(isBatched(new Torchnet(), SMALL));
    try (Setup net = new Setup(new Torchnet(), SMALL)) {
      Batch batch = batch(SMALL, LANE);
      assertClose(net.oracle(batch, 1, 0.1), net.sum(batch, 1, 0.1));
      float[] mean = new float[net.replica.dimension()];
      net.lane.gradient(net.parameters, batch, SEED.derive("example", 0), mean);
      assertClose(times(mean, LANE), net.sum(batch, LANE, 1e6));
      double[] expected = new double[mean.length];
      for (int i = 0; i < LANE; i++) {
        addClipped(minus(net.sum(batch, i + 1, 1e6), net.sum(batch, i, 1e6)), 0.1, expected);
      }
      assertClose(expected, net.sum(batch, LANE, 0.1));
      Batch alike = new Batch(SMALL, 2 * LANE);
      double[] half = net.sum(alike, LANE, 1);
      assertTrue(norm(minus(minus(net.sum(alike, 2 * LANE, 1), half), half)) > 0.1);
    }
  }

  @Test
  void anExampleOnWhichTheModelFailsCountsAsZero() {
    try (Setup net = new Setup(new TiedAndMixing(true), POINTS)) {
      Batch batch = batch(POINTS, 3);
      batch.inputs()[8] = Float.NaN;
      assertClose(net.oracle(batch, 2, 1), net.sum(batch, 3, 1));
    }
  }

  @Test
  void allLanesTogetherWarnOnceOfSuchExamples() {
    try (Setup net = new Setup(new TiedAndMixing(true), POINTS);
        GradientComputer other = net.replica.lane(LANE);
        LoggedWarnings log = new LoggedWarnings()) {
      Batch batch = batch(POINTS, 3);
      batch.inputs()[8] = Float.NaN;
      double[] sum = net.sum(batch, 3, 1);
      other.addClipped(net.parameters, batch, 3, SEED, 1, sum);
      assertEquals(1, log.lines().stream().filter(line -> line.contains("count as zero")).count());
    }
  }

  @Test
  void regularizationStaysOutsideTheSum() {
    for (Model model : List.of(MLP, new TiedAndMixing(false))) {
      try (Setup net =
          new Setup(model, POINTS, OneDnn.AUTO, new ReplicaOptions(1, false, 0.1, 0.3))) {
        Batch batch = batch(POINTS, 1);
        float[] penalty = new float[net.replica.dimension()];
        net.lane.addPenalty(net.parameters, penalty);
        assertClose(times(penalty, 1), minus(net.oracle(batch, 1, 1e6), net.sum(batch, 1, 1e6)));
      }
    }
  }

  @Test
  void batchNormalizationIsRefused() {
    assertRefused(new CnnNorm());
  }

  @Test
  @Tag("long")
  void soIsOneWithoutRunningAveragesButNotGroupNormalization() {
    assertRefused(new Resnet18(Norm.BATCH));
    try (Setup net = new Setup(new Resnet18(Norm.GROUP), COLOURED)) {
      assertEquals(0.01, norm(net.sum(batch(COLOURED, 1), 1, 0.01)), 1e-9);
    }
  }

  private static void assertRefused(Model model) {
    try (Setup net = new Setup(model, COLOURED)) {
      assertTrue(
          assertThrows(UserException.class, net.lane::requireClipping)
              .getMessage()
              .contains("batch normalization"));
    }
  }

  private static boolean isBatched(Model model, DataShape data) {
    Optional<ClippingGraph> graph = ClippingGraph.of(model, data, LANE);
    graph.ifPresent(ClippingGraph::close);
    return graph.isPresent();
  }

  private static Batch batch(DataShape data, int size) {
    SplittableRandom random = SEED.random();
    Batch batch = new Batch(data, size);
    for (int k = 0; k < batch.inputs().length; k++) {
      batch.inputs()[k] = (float) random.nextGaussian();
    }
    for (int i = 0; i < size; i++) {
      batch.targets()[i] = random.nextInt(3);
    }
    return batch;
  }

  /** The batched sum is in single precision, and stays 2⁻¹⁶ below the norm. */
  private static void assertClose(double[] expected, double[] actual) {
    assertEquals(0, norm(minus(expected, actual)), 1e-4 * norm(expected));
  }

  private static void addClipped(double[] gradient, double clip, double[] sum) {
    double norm = norm(gradient);
    if (Double.isFinite(norm)) {
      Arrays.setAll(sum, k -> sum[k] + gradient[k] * Math.min(1, clip / norm));
    }
  }

  private static double norm(double[] values) {
    return Math.sqrt(Arrays.stream(values).reduce(0, (sum, value) -> sum + value * value));
  }

  private static double[] minus(double[] a, double[] b) {
    double[] difference = new double[a.length];
    Arrays.setAll(difference, k -> a[k] - b[k]);
    return difference;
  }

  private static double[] times(float[] values, double factor) {
    double[] product = new double[values.length];
    Arrays.setAll(product, k -> factor * values[k]);
    return product;
  }

  private static final class Setup implements AutoCloseable {
    final Replica replica;
    final GradientComputer lane;
    final Parameters parameters;

    Setup(Model model, DataShape data) {
      this(model, data, OneDnn.ALWAYS, ReplicaOptions.defaults());
    }

    Setup(Model model, DataShape data, OneDnn oneDnn, ReplicaOptions options) {
      replica = new Replica(model, data, options, oneDnn);
      lane = replica.lane(LANE);
      parameters = Parameters.copyOf(replica.initialParameters(SEED));
    }

    double[] sum(Batch batch, int count, double clip) {
      double[] sum = new double[replica.dimension()];
      lane.addClipped(parameters, batch, count, SEED, clip, sum);
      return sum;
    }

    double[] oracle(Batch batch, int count, double clip) {
      double[] sum = new double[replica.dimension()];
      float[] gradient = new float[sum.length];
      Batch one = new Batch(batch.shape(), 1);
      try (GradientComputer single = replica.lane(1)) {
        for (int i = 0; i < count; i++) {
          System.arraycopy(
              batch.inputs(), i * one.inputs().length, one.inputs(), 0, one.inputs().length);
          one.targets()[0] = batch.targets()[i];
          single.gradient(parameters, one, SEED.derive("example", i), gradient);
          addClipped(times(gradient, 1), clip, sum);
        }
      }
      return sum;
    }

    @Override
    public void close() {
      parameters.close();
      lane.close();
      replica.close();
    }
  }

  private static final class OwnLayers extends LayeredModel {
    @Override
    protected Layers layers(DataShape data) {
      return Layers.none()
          .paddedConvRelu("a", 2, 3)
          .conv("b", 3, 2)
          .maxPool()
          .dense("c", data.classes());
    }
  }

  /** Uses its weight twice, and adds the whole batch to each example. A strict one fails on NaN. */
  private record TiedAndMixing(boolean strict) implements Model {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return ImmutableList.of(new Weight("w", ImmutableList.of(3, 3), Initializers.normal(0.3)));
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      Ops tf = pass.tf();
      Operand<TFloat32> w = pass.weight();
      Operand<TFloat32> x = strict ? tf.debugging.checkNumerics(inputs, "a marked row") : inputs;
      return tf.linalg.matMul(
          tf.linalg.matMul(tf.math.add(x, tf.reduceSum(x, tf.constant(0))), w), w);
    }
  }
}
