package dev.garrison.cluster.update;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The private stages on a softmax regression with one input, at parameters of zero. All rows have
 * class 0.
 */
final class PrivateWorker implements AutoCloseable {
  static final int D = 4;
  private static final int BATCH = 4;
  private static final DataShape SHAPE = new DataShape(ImmutableList.of(1), 2);

  private final Replica replica;
  private final GradientComputer lane;
  private final Parameters parameters = Parameters.copyOf(new float[D]);
  private final Batch batch = new Batch(SHAPE, BATCH);
  private final Experiment experiment;
  private final int[] shard;

  PrivateWorker(Model model, List<Float> inputs) {
    replica = new Replica(model, SHAPE, ReplicaOptions.defaults());
    lane = replica.lane(BATCH);
    shard = IntStream.range(0, inputs.size()).toArray();
    experiment =
        Experiment.of(
            new Rows(inputs),
            new Rows(inputs),
            model,
            BATCH,
            (data, parts, seed) -> new int[][] {shard});
  }

  GradientSource source(Privacy privacy, Custody custody, long seed) {
    UpdateSpec spec = UpdateSpec.of(0, 0, ChosenCodec.FLOAT32.spec()).with(privacy);
    return new GradientSource(
        spec, custody, experiment, shard, new Seed(seed).derive("order"), new Seed(seed));
  }

  Samples samples(double rate) {
    return new PoissonSample(rate).open(experiment, shard, () -> new Seed(1));
  }

  GradientRequest request(long number) {
    return new GradientRequest(
        number,
        parameters,
        List.of(),
        lane,
        batch,
        () -> new double[D],
        new float[D],
        new float[0]);
  }

  float[] gradient(GradientSource source, long number) {
    GradientRequest request = request(number);
    source.compute(request);
    return request.row();
  }

  @Override
  public void close() {
    parameters.close();
    lane.close();
    replica.close();
  }

  private record Rows(List<Float> inputs) implements Dataset {
    @Override
    public DataShape shape() {
      return SHAPE;
    }

    @Override
    public int size() {
      return inputs.size();
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      batch.inputs()[slot] = inputs.get(index);
      batch.targets()[slot] = 0;
    }

    @Override
    public float target(int index) {
      return 0;
    }
  }
}
