package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.models.JvmLogistic;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** TensorFlow is the oracle. */
class SoftmaxGradientsTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(7, 5), 10);
  private static final Seed SEED = new Seed(8);

  /** The same graph, with TensorFlow's gradients. */
  private record InTensorFlow(Model model) implements Model {
    @Override
    public boolean fits(DataShape data) {
      return model.fits(data);
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return model.weights(data);
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      return model.outputs(pass, data, inputs);
    }
  }

  /** The gradient, and then the loss. */
  private static float[] computed(Model model, Batch batch, double l1, double l2) {
    try (Replica replica = new Replica(model, DATA, new ReplicaOptions(1, false, l1, l2));
        GradientComputer lane = replica.lane(batch.size())) {
      float[] values = new float[replica.dimension()];
      SplittableRandom random = SEED.random();
      for (int k = 0; k < values.length; k++) {
        values[k] = (float) random.nextGaussian(0, 0.3);
      }
      try (Parameters parameters = Parameters.copyOf(values)) {
        float loss = lane.gradient(parameters, batch, SEED, values);
        assertEquals(loss, lane.gradient(parameters, batch, SEED, new float[0]));
        float[] again = new float[values.length];
        lane.gradient(parameters, batch, SEED, again);
        assertArrayEquals(values, again);
        return Floats.concat(values, new float[] {loss});
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 0", "25, 0, 0", "32, 0.01, 0", "7, 0, 0.1"})
  void agrees(int examples, double l1, double l2) {
    Batch batch = new Samples(DATA, examples, SEED.value()).batch();
    assertArrayEquals(
        computed(new InTensorFlow(new JvmLogistic()), batch, l1, l2),
        computed(new JvmLogistic(), batch, l1, l2),
        1e-5f,
        SEED::toString);
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "1000, 2", "1, 10", "1, -1"})
  void agreesOnPoisonedExamples(float input, float target) {
    Batch batch = new Samples(DATA, 9, SEED.value()).batch();
    batch.inputs()[0] = input;
    batch.targets()[0] = target;
    assertArrayEquals(
        computed(new InTensorFlow(new JvmLogistic()), batch, 0, 0),
        computed(new JvmLogistic(), batch, 0, 0),
        1e-6f * input,
        SEED::toString);
  }

  @Test
  void whatIsNotFiniteShowsInGradientAndLoss() {
    Batch batch = new Samples(DATA, 9, SEED.value()).batch();
    batch.inputs()[0] = Float.NaN;
    float[] all = computed(new JvmLogistic(), batch, 0, 0);
    assertEquals(Float.NaN, all[0]);
    assertEquals(Float.NaN, all[all.length - 1]);
  }
}
