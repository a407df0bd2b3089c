package dev.garrison.runner.training;

import dev.garrison.attacks.AttackTarget;
import dev.garrison.cluster.Assignment;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The model of a finished run, on which a program tries triggers. One thread. */
@Internal
public final class ProbedModel implements AutoCloseable {
  private final PreparedRun run;
  private final ResultModel result;
  private final Map<Integer, GradientComputer> lanes = new HashMap<>();

  ProbedModel(PreparedRun run) {
    this.run = run;
    this.result = run.resultModel();
  }

  /** The run's data, options and plugins. */
  public TrainerParts parts() {
    return run.parts;
  }

  /** The indices of each worker's training examples. */
  public List<int[]> shares() {
    return run.trainer.assignments().byWorker().values().stream().map(Assignment::shard).toList();
  }

  /** Writes a batch's gradient, with the same dropout at each call, and returns its loss. */
  public float gradient(Batch batch, float[] out) {
    return lanes
        .computeIfAbsent(batch.size(), run.parts.replica()::lane)
        .gradient(result.model(), batch, new Seed(0), out);
  }

  /** The share of the examples for which it answers their label. */
  public double accuracy(Dataset examples) {
    return run.parts
        .replica()
        .evaluate(result.model(), examples, run.parts.experiment().evalBatchSize())
        .accuracy()
        .orElseThrow();
  }

  /**
   * What {@code --measure-attack} would report; empty if the attack aims at no example.
   *
   * @param validation whether on the held-out examples instead of the test examples
   */
  public Optional<Double> success(AttackTarget attack, boolean validation) {
    return (validation ? run.further.validation() : Optional.of(run.parts.experiment().test()))
        .flatMap(examples -> TriggeredExamples.of(examples, attack))
        .map(this::accuracy);
  }

  @Override
  public void close() {
    lanes.values().forEach(GradientComputer::close);
    result.close();
  }
}
