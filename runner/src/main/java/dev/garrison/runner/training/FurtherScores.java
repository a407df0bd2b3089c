package dev.garrison.runner.training;

import com.google.common.collect.ImmutableMap;
import dev.garrison.attacks.TargetedAttack;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.internal.sites.AbsentExamples;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What an evaluation has beside its test scores: those on held-out examples, and an attack's
 * success.
 */
final class FurtherScores {
  private final Replica replica;
  private final int batchSize;
  private final Optional<Dataset> validation;

  /** By the name of their score. */
  private final Map<String, Dataset> triggered = new LinkedHashMap<>();

  private long latestStep = -1;
  private ImmutableMap<String, Double> latest = ImmutableMap.of();

  FurtherScores(TrainerParts parts, Trainer trainer, Optional<TargetedAttack> measured) {
    Experiment experiment = parts.experiment();
    replica = parts.replica();
    batchSize = experiment.evalBatchSize();
    validation =
        experiment.partition().holdsOut()
            ? trainer.assignments().unused(experiment.train())
            : Optional.empty();
    measured.ifPresent(
        attack -> {
          trigger("", experiment.test(), attack);
          validation.ifPresent(data -> trigger(EvaluationLine.VALIDATION, data, attack));
        });
  }

  private void trigger(String prefix, Dataset data, TargetedAttack attack) {
    if (!(data instanceof AbsentExamples)) {
      TriggeredExamples.of(data, attack)
          .ifPresent(some -> triggered.put(prefix + EvaluationLine.ATTACK_SUCCESS, some));
    }
  }

  /** The scores by their names in {@code eval}. Those of the latest step are not computed again. */
  synchronized ImmutableMap<String, Double> at(long step, Parameters parameters) {
    if (step != latestStep) {
      ImmutableMap.Builder<String, Double> scores = ImmutableMap.builder();
      if (validation.isPresent()) {
        Evaluation heldOut = replica.evaluate(parameters, validation.get(), batchSize);
        scores.putAll(
            new EvaluationLine(0, step, ImmutableMap.of()).withValidation(heldOut).metrics());
      }
      triggered.forEach(
          (name, data) ->
              scores.put(
                  name, replica.evaluate(parameters, data, batchSize).accuracy().orElseThrow()));
      latest = scores.buildOrThrow();
      latestStep = step;
    }
    return latest;
  }

  /** Empty before the first evaluation. */
  synchronized ImmutableMap<String, Double> latest() {
    return latest;
  }
}
