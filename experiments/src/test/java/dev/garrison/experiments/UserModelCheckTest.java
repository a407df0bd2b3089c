package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.testing.QuickCases;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.types.TFloat32;

class UserModelCheckTest {
  private static List<String> warnings(SmallGraph model) {
    try (Replica replica = model.replica()) {
      return replica.checkGradient(32);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.garrison.experiments.UserGraphTest#graphs")
  @Tag("gate")
  void correctedGradientsPass(SmallGraph model) {
    assertEquals(List.of(), warnings(model));
  }

  @Test
  void aWrongGradientIsRefusedByTheNameOfItsWeights() {
    // TensorFlow's gradient assumes that each row of labels sums to 1
    SmallGraph model =
        SmallGraph.of((tf, x) ->
            tf.nn
                .softmaxCrossEntropyWithLogits(
                    tf.reshape(x, tf.array(16, 4)), tf.fill(tf.array(16, 4), tf.constant(0.5f)))
                .loss());
    String message = assertThrows(UserException.class, () -> warnings(model)).getMessage();
    assertTrue(
        message.matches("model .*SmallGraph: the gradient of \"cube\" disagrees.*"), message);
  }

  @Test
  void stoppedGradientsAndNoiseAreNoFaults() {
    assertEquals(List.of(), warnings(SmallGraph.of((tf, x) -> tf.stopGradient(x))));
    assertEquals(
        List.of(),
        warnings(
            SmallGraph.of(
                (tf, x) -> tf.math.add(x, tf.stopGradient(tf.math.sub(tf.math.round(x), x))))));
    assertEquals(
        List.of(),
        warnings(
            SmallGraph.of((tf, x) ->
                tf.math.add(x, tf.random.randomStandardNormal(tf.array(4), TFloat32.class)))));
  }

  @Test
  void blockedAndInfiniteGradientsGetAWarning() {
    assertTrue(
        warnings(SmallGraph.of((tf, x) -> tf.math.sign(x)))
            .get(0)
            .contains("no gradient reaches \"cube\" through Sign"));
    assertTrue(
        warnings(SmallGraph.of((tf, x) -> tf.math.sqrt(tf.math.sub(x, x))))
            .get(0)
            .contains("\"cube\" is not finite"));
  }

  @ParameterizedTest
  @QuickCases({1})
  @ValueSource(
      strings = {
        "mlp",
        "logistic",
        "cnn",
        "cnn-norm",
        "lenet",
        "cifarnet",
        "char-gru",
        "char-transformer"
      })
  @Tag("gate")
  void bundledModelsRaiseNoAlarm(String name) {
    boolean text = name.startsWith("char");
    DataShape shape =
        text
            ? new DataShape(ImmutableList.of(8), 10, 8)
            : new DataShape(ImmutableList.of(28, 28, 1), 10);
    try (PluginRegistry registry = PluginRegistry.load(List.of(Model.KIND), List.of());
        ModelGraph graph =
            new ModelGraph(
                registry.create(Model.KIND, PluginSpec.of(name), Bindings.none()), shape, 0, 0)) {
      for (int seed = 0; seed < 5; seed++) {
        SplittableRandom random = new SplittableRandom(seed);
        Probe probe = new Probe(graph.model, shape, Optional.empty(), 4);
        for (int k = 0; k < probe.batch().inputs().length; k++) {
          probe.batch().inputs()[k] = text ? (float) random.nextInt(10) : random.nextFloat();
        }
        assertEquals(
            List.of(),
            new UserModelCheck(graph, shape)
                .run(ReplicaOptions.defaults().sessionConfig(), size -> probe, 4));
      }
    }
  }
}
