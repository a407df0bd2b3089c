package dev.garrison.experiments.python;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonDevice;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.tensors.NamedTensors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * A PyTorch module. Immutable, any thread.
 *
 * @param tensors its initial file, read as the server of real sites would
 * @param drawsWeights whether a function builds the module anew for each seed
 */
record PythonModel(
    NamedTensors tensors,
    boolean hasOutputs,
    boolean usesRoundStart,
    boolean drawsWeights,
    boolean hasClient,
    boolean hasOwnScores,
    boolean scoresWorkers,
    Map<String, String> codeHashes,
    Optional<PythonDevice> device)
    implements Model, ComputedInPython {
  @Override
  public Optional<float[]> drawWeights(Seed seed, int dimension) {
    if (!drawsWeights) {
      return Optional.empty();
    }
    return PythonCaller.current()
        .call(python -> {
          python.writeText("initial-weights");
          python.writeLong(seed.value());
          python.flush();
          float[] weights = new float[dimension];
          python.readRows(weights);
          return Optional.of(weights);
        });
  }

  @Override
  public boolean takesOffsets() {
    return PythonCaller.current()
        .call(python -> {
          python.writeText("takes-offsets");
          python.flush();
          return python.readInt() != 0;
        });
  }

  @Override
  public boolean fits(DataShape data) {
    return true;
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    return tensors.weights(data);
  }

  @Override
  public ImmutableList<Weight> state(DataShape data) {
    return tensors.state(data);
  }

  @Override
  public double stateDecay() {
    return tensors.stateDecay();
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    throw new UserException(NOT_HERE);
  }

  /** Hands the result to Python, which answers whether it wants the files too. */
  @Override
  public void write(Path dir, float[] values) throws IOException {
    boolean wanted =
        PythonCaller.current()
            .call(python -> {
              python.writeText("result");
              python.writeRows(values);
              return python.readInt() != 0;
            });
    if (wanted) {
      tensors.write(dir, values);
    }
  }
}
