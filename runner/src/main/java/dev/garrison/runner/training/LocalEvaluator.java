package dev.garrison.runner.training;

import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.internal.sites.AbsentExamples;
import dev.garrison.experiments.schema.Label;
import dev.garrison.runner.transport.Evaluator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Evaluates in this process, and keeps the latest evaluation's counts per class. */
final class LocalEvaluator implements Evaluator {
  private final Experiment experiment;
  private final Replica replica;
  private volatile Optional<ClassCounts> latest = Optional.empty();

  /** The replica is closed by its creator. */
  LocalEvaluator(Experiment experiment, Replica replica) {
    this.experiment = experiment;
    this.replica = replica;
  }

  @Override
  public Evaluation evaluate(long step, Parameters parameters) {
    if (!hasClassScores()) {
      return replica.evaluate(parameters, experiment.test(), experiment.evalBatchSize());
    }
    ClassCounts counts = new ClassCounts(step, experiment.test().shape().classes());
    Evaluation evaluation =
        replica.evaluate(
            parameters,
            experiment.test(),
            experiment.evalBatchSize(),
            (batch, outputs) -> counts.add(batch.targets(), outputs));
    latest = Optional.of(counts);
    return evaluation;
  }

  /** A text model has no class per example, and an imported model gives only its loss. */
  private boolean hasClassScores() {
    return experiment.test().shape().isClassification()
        && !(experiment.test() instanceof AbsentExamples)
        && experiment.test().shape().targets() == 1
        && !(experiment.model() instanceof ModelWithGradient);
  }

  /** An experiment without a schema of its own may still have named its classes in its data. */
  private List<String> classNames() {
    return experiment.schema().label() instanceof Label.Classes classes
            && !classes.equals(Label.of(experiment.test().shape()))
        ? classes.names()
        : experiment.test().fingerprint().classNames();
  }

  /** Writes the scores per class, if any. Evaluates only if another node evaluated this step. */
  void writeClassScores(Path dir, long step, Parameters parameters) {
    if (!hasClassScores()) {
      return;
    }
    if (latest.filter(counts -> counts.step() == step).isEmpty()) {
      evaluate(step, parameters);
    }
    try {
      latest.orElseThrow().scores(classNames()).write(dir);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
