package dev.garrison.experiments.objectives;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Constant;
import org.tensorflow.types.TFloat32;

class ObjectivesTest {
  private static final float[][] LOGITS = {{0, 0, 0}, {2, 0, 1}, {2, 0.5f, 1}, {-1, 3, 0}};
  private static final float[] CLASSES = {1, 0, 2, 1};
  private static final float[] ANSWERS = {0, 1, 3, -2};
  private static final float[] VALUES = {0, 0.5f, 1, 2};

  private final PluginRegistry registry = PluginRegistry.load(List.of(Objective.KIND), List.of());

  @AfterEach
  void close() {
    registry.close();
  }

  /** Worked out by hand: of the logits' softmax, and of the errors 0, 0.5, 2 and -4. */
  static Stream<Arguments> losses() {
    return Stream.of(
        Arguments.of("cross-entropy", new double[] {1.098612, 0.407606, 1.464369, 0.065884}),
        Arguments.of(
            "cross-entropy,smoothing:0.3", new double[] {1.098612, 0.707606, 1.414369, 0.765884}),
        Arguments.of("hinge", new double[] {1, 0, 2, 0}),
        Arguments.of("squared-error", new double[] {0, 0.25, 4, 16}),
        Arguments.of("huber", new double[] {0, 0.125, 1.5, 3.5}),
        Arguments.of("huber,delta:2", new double[] {0, 0.125, 2, 6}));
  }

  @ParameterizedTest
  @MethodSource("losses")
  void lossesAreThoseWorkedOutByHand(String spec, double[] expected) {
    float[] losses = run(objective(spec), false);
    assertArrayEquals(expected, toDoubles(losses), 1e-5);
  }

  @ParameterizedTest
  @MethodSource("losses")
  @Tag("gate")
  void slopesAreThoseOfTheLoss(String spec, double[] expected) {
    Objective objective = objective(spec);
    float[] slopes = run(objective, true);
    int width = objective.isForClasses() ? 3 : 1;
    for (int i = 0; i < slopes.length; i++) {
      if (isAtAnEdge(spec, i)) {
        continue;
      }
      float h = 1f / 64;
      double above = run(objective, false, i, h)[i / width];
      double below = run(objective, false, i, -h)[i / width];
      assertEquals((above - below) / (2 * h), slopes[i], 1e-3, spec + " at " + i);
    }
  }

  /** Outputs where a loss has no slope, as a maximum of equals. */
  private static boolean isAtAnEdge(String spec, int index) {
    return spec.equals("hinge") && index < 6 || spec.equals("huber,delta:2") && index == 2;
  }

  @Test
  void evaluationsTellTheLossWithoutSmoothing() {
    assertArrayEquals(
        run(objective("cross-entropy"), false),
        run(objective("cross-entropy,smoothing:0.3").inEvaluations(), false));
    Objective hinge = objective("hinge");
    assertEquals(hinge, hinge.inEvaluations());
  }

  @Test
  void theseAreThere() {
    assertEquals(
        List.of("cross-entropy", "hinge", "huber", "squared-error"),
        registry.list(Objective.KIND).stream().map(PluginDescription::name).toList());
  }

  private Objective objective(String spec) {
    return registry.create(Objective.KIND, PluginSpec.parse(spec), Bindings.none());
  }

  private static double[] toDoubles(float[] values) {
    double[] doubles = new double[values.length];
    Arrays.setAll(doubles, i -> values[i]);
    return doubles;
  }

  private static float[] run(Objective objective, boolean slopes) {
    return run(objective, slopes, 0, 0);
  }

  /** The losses, or the slopes of their sum by the outputs, one of which is shifted. */
  private static float[] run(Objective objective, boolean slopes, int shifted, float by) {
    try (Graph graph = new Graph();
        Session session = new Session(graph)) {
      Ops tf = Ops.create(graph);
      float[] flat = objective.isForClasses() ? flat(LOGITS) : ANSWERS.clone();
      flat[shifted] += by;
      Constant<TFloat32> constant = tf.constant(flat);
      Operand<TFloat32> outputs =
          objective.isForClasses() ? tf.reshape(constant, tf.array(-1, 3)) : constant;
      Operand<TFloat32> targets = tf.constant(objective.isForClasses() ? CLASSES : VALUES);
      Operand<TFloat32> losses =
          objective.losses(tf, objective.isForClasses() ? 3 : 0, outputs, targets);
      Operand<TFloat32> wanted = losses;
      if (slopes) {
        wanted = tf.gradients(tf.reduceSum(losses, tf.constant(0)), List.of(constant)).dy(0);
      }
      try (Result result = session.runner().fetch(wanted).run()) {
        TFloat32 tensor = (TFloat32) result.get(0);
        float[] values = new float[(int) tensor.size()];
        tensor.asRawTensor().data().asFloats().read(values);
        return values;
      }
    }
  }

  private static float[] flat(float[][] rows) {
    float[] all = new float[rows.length * rows[0].length];
    for (int i = 0; i < all.length; i++) {
      all[i] = rows[i / rows[0].length][i % rows[0].length];
    }
    return all;
  }
}
