package dev.garrison.benchmarks;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.stream.IntStream;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** As many parameters as wanted, of which the model looks at one: to time how vectors travel. */
@Plugin(name = "wide", summary = "many parameters, hardly any computation")
public final class WideExperiment implements Experiment {
  private static final Dataset ONE = Dataset.of(new float[][] {{1}}, new float[] {1}).unscaled();

  private final int parameters;

  /**
   * @param parameters d
   */
  public WideExperiment(
      @Arg(name = "parameters", min = 1, help = "number of parameters") int parameters) {
    this.parameters = parameters;
  }

  @Override
  public Dataset train() {
    return ONE;
  }

  @Override
  public Dataset test() {
    return ONE;
  }

  @Override
  public Model model() {
    return new Wide();
  }

  @Override
  public int batchSize() {
    return 1;
  }

  @Override
  public int evalBatchSize() {
    return 1;
  }

  @Override
  public Partition partition() {
    return (data, workers, seed) ->
        IntStream.range(0, workers).mapToObj(worker -> new int[] {0}).toArray(int[][]::new);
  }

  private final class Wide implements Model {
    @Override
    public boolean fits(DataShape data) {
      return data.equals(ONE.shape());
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return ImmutableList.of(
          new Weight("w", ImmutableList.of(parameters), (random, values, from, to) -> {}));
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      Ops tf = pass.tf();
      return tf.math.mul(
          inputs, tf.slice(pass.weight(), tf.constant(new int[1]), tf.constant(new int[] {1})));
    }
  }
}
