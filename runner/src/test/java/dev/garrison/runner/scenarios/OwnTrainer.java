package dev.garrison.runner.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.core.Arg;
import dev.garrison.core.Batch;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.PhaseTimes;
import dev.garrison.runner.trainers.StepListener;
import dev.garrison.runner.trainers.StepPhase;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Map;
import java.util.Optional;

/** A trainer as somebody else might write it: SGD without workers, on all examples. */
@Plugin(name = "own-trainer", summary = "plain SGD in one place, to compare with")
public final class OwnTrainer implements Trainer {
  private final float rate;
  private final Experiment experiment;
  private final Seed seed;
  private final Assignments all;
  private final BatchSampler batches;
  private final Batch batch;
  private final GradientComputer model;
  private final float[] gradient;
  private final float[] values;
  private Parameters parameters;
  private long step;

  public OwnTrainer(
      TrainerParts parts, @Arg(name = "rate", value = "0.1", help = "of learning") float rate) {
    this.rate = rate;
    experiment = parts.experiment();
    seed = parts.config().numerics().seed();
    all =
        Assignments.of(
            experiment,
            new WorkerSettings(1, ImmutableSet.of(), ImmutableSet.of(), Optional.empty(), 0, seed));
    batches = new BatchSampler(experiment.train(), all.byWorker().get(0).shard(), seed);
    batch = new Batch(experiment.train().shape(), experiment.batchSize());
    model = parts.replica().lane(experiment.batchSize());
    gradient = new float[parts.replica().dimension()];
    values = gradient.clone();
  }

  @Override
  public void initialize(float[] first) {
    System.arraycopy(first, 0, values, 0, values.length);
    parameters = Parameters.copyOf(values);
  }

  @Override
  public void restore(Checkpoint checkpoint, boolean withChanges) {
    checkpoint.parameters().copyTo(values);
    parameters = Parameters.copyOf(values);
    step = checkpoint.step();
  }

  @Override
  public boolean advance(StepListener listener) {
    long start = System.nanoTime();
    batches.fill(step, batch);
    float loss = model.gradient(parameters, batch, seed.derive("step", step), gradient);
    double norm = 0;
    for (int i = 0; i < values.length; i++) {
      values[i] -= rate * gradient[i];
      norm += (double) gradient[i] * gradient[i];
    }
    parameters.close();
    parameters = Parameters.copyOf(values);
    step++;
    long time = System.nanoTime() - start;
    return listener.accept(
        new StepReport(
            step,
            loss,
            rate,
            Math.sqrt(norm),
            1,
            Attendance.ALL,
            false,
            0,
            new PhaseTimes(time, 0, 0, 0, 0, time),
            ImmutableList.of(),
            TrafficCounts.NONE),
        Map::of);
  }

  @Override
  public StepPhase phase() {
    return StepPhase.BETWEEN_STEPS;
  }

  @Override
  public long step() {
    return step;
  }

  @Override
  public Parameters parameters() {
    return parameters;
  }

  @Override
  public Snapshot snapshot() {
    return new Snapshot(parameters.retain(), ImmutableSortedMap.of());
  }

  @Override
  public Assignments assignments() {
    return all;
  }

  @Override
  public long stepsPerEpoch() {
    return Math.max(1, all.examples() / experiment.batchSize());
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return ImmutableList.of(new WorkerCounts(step, 0, 0, 0));
  }

  @Override
  public void close() {
    if (parameters != null) {
      parameters.close();
    }
    model.close();
    batches.close();
  }
}
