package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.models.Mlp;
import dev.garrison.experiments.sites.ClassCounts;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An offset on the logits acts like the same change of the last layer's biases. */
class OffsetGradientsTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(16, 16, 1), 3);
  private static final Seed SEED = new Seed(8);

  static Stream<Model> models() {
    return Stream.of(new JvmLogistic(), new Mlp("4", Cnn.Init.HE));
  }

  @ParameterizedTest
  @MethodSource("models")
  @Tag("gate")
  void oneLaneServesWorkersWithDifferentOffsets(Model model) {
    Batch batch = new Samples(DATA, 5, 1).batch();
    try (Replica replica = new Replica(model, DATA, ReplicaOptions.defaults(), OneDnn.ALWAYS);
        GradientComputer lane = replica.lane(5);
        Parameters start = Parameters.copyOf(replica.initialParameters(SEED))) {
      for (float[] offsets : new float[][] {{-1, -9, 0}, {0, -2, -3}}) {
        float[] values = replica.initialParameters(SEED);
        for (int k = 0; k < 3; k++) {
          values[values.length - 3 + k] += offsets[k];
        }
        float[] expected = new float[values.length];
        float[] actual = new float[values.length];
        try (Parameters moved = Parameters.copyOf(values)) {
          // The additions come in another order
          assertEquals(
              lane.gradient(moved, batch, SEED, expected),
              lane.gradients(
                      start,
                      List.of(new BatchGradient(batch, offsets, SEED, actual, new float[0])))[0],
              1e-5f);
          assertArrayEquals(expected, actual, 1e-5f);
        }
      }
    }
  }

  @Test
  void sharesAreThoseOfTheBatches() {
    Samples data = new Samples(DATA, 40, 1);
    ClassCounts counts =
        new ClassCounts(
            data,
            IntStream.concat(
                IntStream.range(0, 40).filter(i -> data.target(i) == 0).limit(3),
                IntStream.range(0, 40).filter(i -> data.target(i) == 2).limit(1)));
    // The logarithms of 3/4, 1/3000, 1/4 and 1/2, to two decimals
    assertArrayEquals(
        new float[] {-0.29f, -8.01f, -1.39f}, counts.logShares(BatchOrder.SHUFFLED), 0.01f);
    assertArrayEquals(
        new float[] {-0.69f, -8.01f, -0.69f}, counts.logShares(BatchOrder.BALANCED), 0.01f);
    assertEquals(3, counts.distinctInBalancedBatch(5, BatchOrder.BALANCED));
  }
}
