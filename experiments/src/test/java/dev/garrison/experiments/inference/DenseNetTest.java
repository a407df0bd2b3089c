package dev.garrison.experiments.inference;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.models.Lenet;
import dev.garrison.experiments.models.Linregnet;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.experiments.models.Mlp;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DenseNetTest {
  static Stream<Arguments> models() {
    return Stream.of(
        Arguments.of(new Logistic(), 3),
        Arguments.of(new JvmLogistic(), 3),
        Arguments.of(new Linregnet(), 0),
        Arguments.of(new Mlp("5-4", Cnn.Init.HE), 2));
  }

  @ParameterizedTest
  @MethodSource("models")
  void itGivesTheAnswersOfTensorFlow(Model model, int classes) {
    DataShape shape = new DataShape(ImmutableList.of(4), classes);
    InferenceGraph graph = InferenceGraph.parse(ModelExport.graph(model, shape));
    float[] weights = Floats.toArray(new Random(1).doubles(graph.size(), -1, 1).boxed().toList());
    float[] row = {0.5f, 0, -1, 2};
    try (InferenceSession session = new InferenceSession(graph, weights, shape)) {
      // The sums have another order
      assertArrayEquals(
          session.run(row, 1), DenseNet.of(graph, weights).orElseThrow().apply(row), 1e-5f);
    }
  }

  @Test
  void aConvolutionIsLeftToTensorFlow() {
    InferenceGraph graph =
        InferenceGraph.parse(
            ModelExport.graph(new Lenet(), new DataShape(ImmutableList.of(28, 28, 1), 2)));
    assertEquals(Optional.empty(), DenseNet.of(graph, new float[(int) graph.size()]));
  }
}
