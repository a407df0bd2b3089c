package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.StdArrays;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class WeightSlicesTest {
  private final Graph graph = Graphs.empty();
  private final Ops tf = Ops.create(graph);
  private final Operand<TFloat32> flat = tf.placeholder(TFloat32.class);

  @AfterEach
  void close() {
    graph.close();
  }

  private WeightSlices cut(int... sizes) {
    return new WeightSlices(
        tf,
        flat,
        IntStream.of(sizes)
            .mapToObj(size -> new Weight("w", ImmutableList.of(1, size), Initializers.zeros()))
            .toList());
  }

  private Result run(TFloat32 values, Operand<TFloat32> wanted) {
    try (Session session = new Session(graph, ReplicaOptions.defaults().sessionConfig())) {
      return session.runner().feed(flat, values).fetch(wanted).run();
    }
  }

  @Test
  void aWeightSharesTheVectorsMemoryAlthoughAnotherCannot() {
    try (TFloat32 values = TFloat32.vectorOf(new float[51]);
        Result result = run(values, cut(16, 32, 3).weights().get(1))) {
      values.setFloat(7, 17);
      assertEquals(7, ((TFloat32) result.get(0)).getFloat(0, 1));
    }
  }

  @Test
  void unusedAndFrozenWeightsHaveAGradientOfZero() {
    WeightSlices slices = cut(1, 2, 1, 1);
    List<Operand<TFloat32>> w = slices.weights();
    Operand<TFloat32> loss =
        tf.reduceSum(
            tf.math.mul(tf.math.mul(w.get(1), tf.stopGradient(w.get(2))), w.get(3)),
            tf.array(0, 1));
    try (TFloat32 values = TFloat32.vectorOf(1, 2, 3, 5, 7);
        Result result = run(values, slices.gradient(loss))) {
      assertArrayEquals(
          new float[] {0, 35, 35, 0, 25}, StdArrays.array1dCopyOf((TFloat32) result.get(0)));
    }
  }
}
