package dev.garrison.runner.training;

import dev.garrison.attacks.AttackTarget;
import dev.garrison.cluster.Assignment;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The model of a finished run, on which a program tries triggers. One thread. */
public final class ProbedModel implements AutoCloseable {
  private final PreparedRun run;
  private final ResultModel result;

  /** The result, or the first model of an ensemble, since a vote has no gradient. */
  private final Parameters differentiated;

  private final Map<Integer, GradientComputer> lanes = new HashMap<>();

  ProbedModel(PreparedRun run) {
    this.run = run;
    this.result = run.resultModel();
    // Workers compute their gradients without the correction of the probabilities
    try (ResultModel trained =
        ResultModel.of(
            run.selection.kept(), run.trainer.step(), run.trainer.parameters(), BiasShift.NONE)) {
      differentiated =
          run.parts
              .ensemble()
              .map(models -> models.first(trained.model()))
              .orElseGet(trained.model()::retain);
    }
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
        .gradient(differentiated, batch, new Seed(0), out);
  }

  /** The share of the examples for which it answers their label. */
  public double accuracy(Dataset examples) {
    if (run.parts.ensemble().isPresent()) {
      return run.parts.ensemble().get().ballots(result.model(), examples).won();
    }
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
    int batchSize = run.parts.experiment().evalBatchSize();
    return triggered(attack, validation)
        .map(examples ->
            run.parts.ensemble().isPresent()
                ? accuracy(examples)
                : run.parts.replica().attackSuccess(result.model(), examples, batchSize));
  }

  /** The greatest success that any f models could give the attack; empty but for an ensemble. */
  public Optional<Double> ceiling(AttackTarget attack, boolean validation) {
    return run.parts
        .ensemble()
        .flatMap(models ->
            triggered(attack, validation)
                .map(examples -> models.ballots(result.model(), examples).ceiling()));
  }

  private Optional<Dataset> triggered(AttackTarget attack, boolean validation) {
    return (validation ? run.further.validation() : Optional.of(run.parts.experiment().test()))
        .flatMap(examples -> TriggeredExamples.of(examples, attack));
  }

  @Override
  public void close() {
    lanes.values().forEach(GradientComputer::close);
    differentiated.close();
    result.close();
  }
}
