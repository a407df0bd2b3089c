package dev.garrison.runner.trials;

import com.google.common.base.Throwables;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelFailure;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.experiments.calibration.OutputBias;
import dev.garrison.experiments.sites.ClassCounts;
import dev.garrison.experiments.validation.Answers;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.scores.Scoring;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.transport.InProcess;
import dev.garrison.runner.weights.StartingPoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A short run of the real server in this process, without files or the user's attackers. It has all
 * other options of its run, so a new option needs no line here. Its seed is fixed, so that runs
 * which differ in their seeds, attackers or machines get the same choices. Immutable.
 *
 * @param options of the short run; the caller supplies the experiment
 */
public record TrialRun(OptionValues options) {
  /** Returns this trial with at most so many workers, of which about the same share may lie. */
  public TrialRun withAtMost(int workers) {
    RunConfig run = RunConfig.of(options);
    if (run.population().workers() <= workers) {
      return this;
    }
    int n = Math.min(workers, run.rounds().participants());
    double share = (double) run.rounds().declared() / run.rounds().participants();
    int f = Math.min((n - 1) / 2, (int) Math.ceil(share * n));
    return new TrialRun(
        options
            .without(TrialOptions.ABOUT_WORKERS)
            .with(Flags.NB_WORKERS.name(), n)
            .with(Flags.NB_DECL_BYZ_WORKERS.name(), f));
  }

  /** Returns this trial with f workers that run an attack. The others keep their examples. */
  public TrialRun attackedBy(PluginSpec attack) {
    return new TrialRun(
        options
            .with(Flags.ATTACK.name(), attack)
            .with(Flags.NB_REAL_BYZ_WORKERS.name(), Flags.NB_DECL_BYZ_WORKERS.get(options))
            .with(Flags.ATTACKER_DATA.name(), AttackerData.OWN.word()));
  }

  /**
   * Trains on an experiment, from the weights that a run starts with and on its replica.
   *
   * @param score gets the last model, and must not keep it
   * @throws DivergedException if the loss overflows
   */
  public <T> T train(StartingPoint start, Experiment data, Function<Parameters, T> score) {
    return TrialPlugins.with(
        start.parts().registry(), options, registry -> train(registry, start, data, score));
  }

  private <T> T train(
      PluginRegistry registry,
      StartingPoint start,
      Experiment data,
      Function<Parameters, T> score) {
    RunConfig config = RunConfig.of(options);
    // As in a whole run, the rule and the workers share the threads of one pool
    ForkJoinPool threads = new ForkJoinPool(config.numerics().aggregationThreads());
    try (TrainerParts parts =
        start.parts().withSameModel(registry, config, new InProcess(config), data)) {
      Supplier<T> training =
          () -> train(parts, start::initialize, trainer -> score.apply(trainer.parameters()));
      return CompletableFuture.supplyAsync(() -> Quietly.get(training), threads).join();
    } catch (CompletionException e) {
      Throwables.throwIfUnchecked(ModelFailure.explain(e.getCause()));
      throw e;
    } finally {
      threads.shutdown();
    }
  }

  private static <T> T train(
      TrainerParts parts, Consumer<Trainer> initialize, Function<Trainer, T> result) {
    RunConfig config = parts.config();
    Bindings bindings = Bindings.none().with(TrainerParts.class, parts);
    try (Trainer trainer = parts.registry().create(Trainer.KIND, config.trainer(), bindings)) {
      initialize.accept(trainer);
      advance(trainer, config.maxSteps(), new StopSignal());
      return result.apply(trainer);
    }
  }

  /** Returns false if the signal came before the last step. */
  private static boolean advance(Trainer trainer, long steps, StopSignal stop) {
    trainer.endsAt(steps);
    while (trainer.step() < steps && !stop.isAsked()) {
      trainer.advance((report, details) -> {
        DivergedException.refuse(report);
        return report.step() < steps && !stop.isAsked();
      });
    }
    return trainer.step() >= steps;
  }

  /**
   * Trains a new model on an experiment, and returns its scores on each set, or none if the run is
   * asked to stop.
   *
   * @param newTrainer opens a trainer with its initial weights
   * @throws DivergedException if the loss overflows
   */
  public List<Scores> scores(
      TrainerParts run,
      Experiment data,
      List<Dataset> tests,
      Function<TrainerParts, Trainer> newTrainer) {
    RunConfig config = RunConfig.of(options);
    try (TrainerParts parts = newParts(run.registry(), config, data);
        Trainer trainer = newTrainer.apply(parts)) {
      if (!advance(trainer, config.maxSteps(), run.stop())) {
        return List.of();
      }
      // The run's schema has the label's unit
      Scoring scoring = new Scoring(run.experiment(), parts.replica());
      return tests.stream().map(test -> scoring.of(trainer.parameters(), test)).toList();
    }
  }

  private static TrainerParts newParts(PluginRegistry registry, RunConfig config, Experiment data) {
    return new TrainerParts(registry, config, new InProcess(config), new StopSignal(), data);
  }

  /**
   * Trains a new model on an experiment, and returns its answers for other rows.
   *
   * @throws DivergedException if the loss overflows
   */
  Answers answers(PluginRegistry registry, Experiment data, Dataset held, int evalBatchSize) {
    return TrialPlugins.with(
        registry, options, isolated -> trainAndAnswer(isolated, data, held, evalBatchSize));
  }

  private Answers trainAndAnswer(
      PluginRegistry registry, Experiment data, Dataset held, int evalBatchSize) {
    RunConfig config = RunConfig.of(options);
    try (TrainerParts parts = newParts(registry, config, data)) {
      return train(
          parts,
          trainer ->
              trainer.initialize(parts.replica().initialParameters(config.numerics().seed())),
          trainer -> {
            Answers answers = new Answers();
            try (Parameters model = correction(parts, trainer).applyTo(trainer.parameters())) {
              answers.add(parts.replica(), model, held, evalBatchSize);
            }
            return answers;
          });
    }
  }

  /** Returns the shift with which a whole run undoes its balancing. */
  private static BiasShift correction(TrainerParts parts, Trainer trainer) {
    if (!parts.config().balancing().isUndone()) {
      return BiasShift.NONE;
    }
    Dataset train = parts.experiment().train();
    List<int[]> counts =
        trainer.assignments().byWorker().values().stream()
            .map(own -> new ClassCounts(train, IntStream.of(own.shard())).toArray())
            .toList();
    int f = parts.config().population().declared();
    double[] logits = parts.config().balancing().priorShift(counts, f);
    return OutputBias.find(parts.experiment(), parts.replica())
        .map(bias -> bias.shift(logits))
        .orElse(BiasShift.NONE);
  }
}
