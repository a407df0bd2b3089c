package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.datasets.TableDataset;
import dev.garrison.experiments.partitions.Iid;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * An experiment that declares none of the standard arguments. A token's class is the token itself.
 */
@Plugin(name = "plain-tokens", summary = "two tokens and their embedding")
public final class PlainTokens implements Experiment {
  private final int last;
  private final OptionalInt parts;

  public PlainTokens(
      @Arg(name = "last", value = "1", help = "the last training token") int last,
      @Arg(name = "parts", help = "of the partition") OptionalInt parts) {
    this.last = last;
    this.parts = parts;
  }

  private static Dataset endingWith(int token) {
    float[] classes = Floats.toArray(IntStream.range(0, 100).mapToObj(row -> row % 2).toList());
    float[] tokens = classes.clone();
    tokens[99] = (float) token;
    return new TableDataset(new DataShape(ImmutableList.of(1), 2), tokens, classes);
  }

  @Override
  public Dataset train() {
    return endingWith(last);
  }

  @Override
  public Dataset test() {
    return endingWith(1);
  }

  @Override
  public Model model() {
    return new Embedding();
  }

  @Override
  public int batchSize() {
    return 20;
  }

  @Override
  public int evalBatchSize() {
    return 100;
  }

  @Override
  public Partition partition() {
    return new Iid(parts);
  }

  private record Embedding() implements Model {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return ImmutableList.of(new Weight("logits", ImmutableList.of(2, 2), Initializers.zeros()));
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      Ops tf = pass.tf();
      return tf.gather(
          pass.weight(),
          tf.dtypes.cast(tf.reshape(inputs, tf.array(-1)), TInt32.class),
          tf.constant(0));
    }
  }
}
