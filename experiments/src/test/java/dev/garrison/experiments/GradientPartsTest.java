package dev.garrison.experiments;

import static dev.garrison.experiments.GradientParts.LONG;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.Mlp;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.Tensor;
import org.tensorflow.ndarray.StdArrays;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class GradientPartsTest {
  private static Operand<TFloat32> counting(Ops tf, int first, int length) {
    return tf.constant(Floats.toArray(IntStream.range(first, first + length).boxed().toList()));
  }

  private static float[] values(Tensor tensor) {
    return StdArrays.array1dCopyOf((TFloat32) tensor);
  }

  private static List<Long> sizes(List<Output<?>> parts) {
    return parts.stream().map(part -> part.shape().size()).toList();
  }

  @Test
  void longVectorsStayApartAndShortOnesAreJoined() {
    try (Graph graph = Graphs.empty();
        Session session = new Session(graph, ReplicaOptions.defaults().sessionConfig())) {
      Ops tf = Ops.create(graph);
      Operand<TFloat32> twice = counting(tf, 100, LONG);
      Operand<TFloat32> whole =
          tf.concat(
              List.of(counting(tf, 1, 3), counting(tf, 7, 2), twice, twice, counting(tf, 9, 4)),
              tf.constant(0));
      List<Output<?>> parts = GradientParts.of(tf, whole);
      assertEquals(List.of(5L, (long) LONG, (long) LONG, 4L), sizes(parts));
      Session.Runner runner = session.runner().fetch(whole);
      parts.forEach(runner::fetch);
      try (Result result = runner.run()) {
        assertArrayEquals(
            values(result.get(0)),
            Floats.concat(
                IntStream.rangeClosed(1, 4)
                    .mapToObj(k -> values(result.get(k)))
                    .toArray(float[][]::new)));
      }
    }
  }

  @Test
  void aModelsLargeKernelIsFetchedByItselfUnlessAPenaltyIsAdded() {
    DataShape data = new DataShape(ImmutableList.of(28, 28, 1), 10);
    try (ModelGraph plain = new ModelGraph(new Mlp("100", Cnn.Init.HE), data, 0, 0);
        ModelGraph penalized = new ModelGraph(new Mlp("100", Cnn.Init.HE), data, 0, 0.1)) {
      assertEquals(List.of(78_400L, 1110L), sizes(plain.gradient));
      assertEquals(List.of(79_510L), sizes(penalized.gradient));
    }
  }
}
