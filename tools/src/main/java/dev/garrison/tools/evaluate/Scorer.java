package dev.garrison.tools.evaluate;

import dev.garrison.core.DataShape;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.CodeIdentity;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.results.scores.Scoring;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.weights.KeptSchema;
import dev.garrison.runner.weights.StoredShift;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Evaluates the checkpoints of one run's model. One thread. */
final class Scorer implements AutoCloseable {
  private final PluginRegistry registry;
  private final Experiment experiment;
  private final DataShape shape;
  private final Replica replica;
  private final Scoring scoring;
  private final StopSignal stop;

  /**
   * Reads the data and builds the model.
   *
   * @param threads TensorFlow's threads for one operation
   * @param stop ends an evaluation
   * @throws UserException if the request contradicts the run, the data are missing, or the model
   *     has no outputs
   */
  Scorer(EvaluateRequest request, RunDescription run, int threads, StopSignal stop) {
    run.saved().checkUnchanged();
    this.stop = stop;
    this.registry = PluginRegistry.load(Kinds.ALL, RunConfig.plugins(run.saved().options()));
    try {
      OptionValues options = run.saved().options(registry);
      if (RunConfig.isEnsemble(options)) {
        throw UserException.option(
            "model-dir", "holds an ensemble; score it with garrison predict on labelled examples");
      }
      Expectations.check(request, run, registry);
      options = KeptSchema.ofStoredRun(registry, options, request.modelDir());
      this.experiment =
          Experiment.create(registry, RunConfig.experiment(options), RunConfig.seed(options));
      this.shape = experiment.test().shape();
      if (ModelWithGradient.lacksOutputs(experiment.model())) {
        throw UserException.option(
            "model-dir",
            "the run there trains %s, which has no outputs to score; its own evaluations are in its file eval"
                .formatted(RunConfig.experiment(options)));
      }
      if (CodeIdentity.differences(
              CodeIdentity.ofModel(registry, RunConfig.experiment(options), experiment),
              Provenance.codeOf(run.saved()))
          .contains(CodeIdentity.GRAPH)) {
        throw UserException.option(
            "model-dir",
            "the model's graph has changed since the run there; restore its code, or score the stored model with garrison predict");
      }
      int batchSize = request.batchSize().orElse(experiment.evalBatchSize());
      boolean gpu = HostFlags.USE_GPU.isGiven(options) || HostFlags.REUSE_GPU.isGiven(options);
      this.replica = new Replica(experiment.model(), shape, new ReplicaOptions(threads, gpu, 0, 0));
      this.scoring = new Scoring(experiment, replica, batchSize, Optional.empty());
    } catch (RuntimeException e) {
      registry.close();
      throw e;
    }
  }

  /**
   * Evaluates a checkpoint.
   *
   * @throws CancellationException if it is to stop
   */
  Scores score(Checkpoint checkpoint) {
    TopFive five = new TopFive(shape.classes());
    try (Parameters trained = checkpoint.model();
        Parameters model = StoredShift.in(checkpoint).applyTo(trained)) {
      var all =
          scoring.of(
              model,
              experiment.test(),
              (batch, outputs) -> {
                if (stop.isAsked()) {
                  throw new CancellationException();
                }
                if (shape.isClassification()) {
                  five.add(outputs, batch.targets());
                }
              });
      return new Scores(
          checkpoint.step(),
          all.evaluation().loss(),
          all.evaluation().accuracy().orElse(Double.NaN),
          shape.isClassification() ? five.share() : Double.NaN,
          all.named());
    }
  }

  @Override
  public void close() {
    replica.close();
    registry.close();
  }
}
