package dev.garrison.runner.diagnostics;

import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.internal.items.MajorityLabels;
import dev.garrison.experiments.partitions.AllExamples;
import dev.garrison.experiments.partitions.ClassBalanced;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.internal.Quietly;
import dev.garrison.runner.internal.scores.Scores;
import dev.garrison.runner.internal.scores.Scoring;
import dev.garrison.runner.options.internal.Flags;
import dev.garrison.runner.options.internal.HostFlags;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.transport.InProcess;
import dev.garrison.runner.trials.PooledTraining;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Trains a run's model again without its defence: one worker draws from all rows with their own
 * labels, and has the same inputs, optimizer, schedule and number of steps. This shows what
 * training by source gains or costs.
 */
final class PooledControl {
  private static final Set<String> KEPT =
      Flags.names(
          Flags.EXPERIMENT,
          Flags.OPTIMIZER,
          Flags.LEARNING_RATE,
          Flags.LOCAL_STEPS,
          Flags.LOCAL_LEARNING_RATE,
          Flags.LOCAL_MOMENTUM,
          Flags.WORKER_MOMENTUM,
          Flags.LOOK_AHEAD,
          Flags.WORKER_CLIP,
          Flags.L1_REGULARIZE,
          Flags.L2_REGULARIZE,
          Flags.SEED,
          Flags.WORKER_THREADS,
          Flags.ONEDNN,
          HostFlags.INIT_FROM);

  private PooledControl() {}

  /** Returns the scores on each set, or none after a signal or a failure, which becomes a note. */
  static List<Scores> scores(
      TrainerParts run,
      long steps,
      List<Dataset> tests,
      Function<TrainerParts, Trainer> newTrainer) {
    try {
      return Quietly.get(() -> train(run, steps, tests, newTrainer));
    } catch (DivergedException | UserException e) {
      run.notes().put("pooled training", "it has no score: " + e.getMessage());
      return List.of();
    }
  }

  private static List<Scores> train(
      TrainerParts run,
      long steps,
      List<Dataset> tests,
      Function<TrainerParts, Trainer> newTrainer) {
    RunConfig config = config(run.config(), steps);
    try (TrainerParts parts =
            new TrainerParts(
                run.registry(), config, new InProcess(config), new StopSignal(), experiment(run));
        Trainer trainer = newTrainer.apply(parts)) {
      trainer.endsAt(steps);
      while (trainer.step() < steps) {
        if (run.stop().isAsked()) {
          return List.of();
        }
        trainer.advance(
            (report, details) -> {
              DivergedException.refuse(report);
              return report.step() < steps;
            });
      }
      Scoring scoring = new Scoring(run.experiment(), parts.replica());
      return tests.stream().map(test -> scoring.of(trainer.parameters(), test)).toList();
    }
  }

  private static RunConfig config(RunConfig run, long steps) {
    OptionValues options =
        run.options()
            .without(Sets.difference(run.options().given(), KEPT))
            .with(PooledTraining.undefended(run))
            .with(Flags.MAX_STEP.name(), steps)
            .with(HostFlags.CHECKPOINT_DIR.name(), "-");
    return RunConfig.of(options);
  }

  private static Experiment experiment(TrainerParts run) {
    Experiment own = run.experiment();
    Dataset rows = MajorityLabels.undo(own.train());
    boolean balanced = Flags.CLASS_WEIGHTS.get(run.config().options()).equals("balanced");
    return Experiment.of(
        rows,
        rows,
        own.model(),
        PooledTraining.batchSize(run.config(), own.batchSize()),
        balanced ? new ClassBalanced(PluginSpec.of("iid"), run.registry()) : new AllExamples());
  }
}
