package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.models.Torchnet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/** Models that get their weights as a list, and hand them on to a bundled net. */
@SuppressWarnings("deprecation")
class WeightListModelTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(6, 6, 1), 2);
  private static final Torchnet NET = new Torchnet();

  private static class WithoutOutputs implements Model {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return NET.weights(data);
    }
  }

  private static final class Wrapper extends WithoutOutputs implements StochasticModel {
    @Override
    public Operand<TFloat32> outputs(
        Ops tf, DataShape data, Operand<TFloat32> inputs, List<Operand<TFloat32>> weights) {
      return NET.outputs(tf, data, inputs, weights);
    }

    @Override
    public Operand<TFloat32> trainingOutputs(
        Ops tf,
        DataShape data,
        Operand<TFloat32> inputs,
        List<Operand<TFloat32>> weights,
        Operand<TInt64> seed) {
      return NET.trainingOutputs(tf, data, inputs, weights, seed);
    }
  }

  private static float[][] gradientAndPrediction(Model model) {
    Batch batch = new Batch(DATA, 1);
    Arrays.fill(batch.inputs(), 1);
    try (Replica replica = new Replica(model, DATA, ReplicaOptions.defaults());
        Lane lane = replica.lane(1);
        Parameters parameters = Parameters.copyOf(replica.initialParameters(new Seed(1)))) {
      float[] gradient = new float[replica.dimension()];
      lane.gradient(parameters, batch, new Seed(2), gradient);
      return new float[][] {gradient, replica.predict(parameters, batch)};
    }
  }

  @Test
  void aWrapperComputesTheSameBits() {
    assertArrayEquals(gradientAndPrediction(NET), gradientAndPrediction(new Wrapper()));
  }

  @Test
  void aModelWithNeitherMethodIsRefused() {
    String message =
        assertThrows(UserException.class, () -> gradientAndPrediction(new WithoutOutputs()))
            .getMessage();
    assertTrue(message.contains("WithoutOutputs has no outputs"), message);
  }

  @Test
  void anArrayOfParametersIsExported(@TempDir Path temp) {
    ModelExport.savedModel(
        temp.resolve("1"),
        new Wrapper(),
        DATA,
        Initializers.parameters(NET.weights(DATA), new Seed(1)));
    assertTrue(Files.isRegularFile(temp.resolve("1/saved_model.pb")));
  }
}
