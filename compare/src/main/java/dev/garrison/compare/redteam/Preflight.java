package dev.garrison.compare.redteam;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.attacks.Attack;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.LineStream;
import dev.garrison.compare.sweep.store.StepTimer;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.KeptModel;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Training;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoublePredicate;
import java.util.function.Supplier;

/** Checks all runs before the first one starts. */
final class Preflight {
  private final KeptModel model = new KeptModel();
  private final PluginRegistry registry;
  private final Plan plan;
  private final StopSignal stop;
  private final Judging judging;
  private Optional<ScoresFile> scores = Optional.empty();

  Preflight(Plan plan, Judging judging, StopSignal stop) {
    this.judging = judging;
    this.registry = model.attachTo(plan.registry());
    this.plan = plan;
    this.stop = stop;
  }

  /**
   * Builds a run for each attack and closes it again, and trains with the first attack for a few
   * steps. The training also shows how much memory a run needs.
   *
   * @param said receives what the runs write to standard error
   * @return the scores to record, without runs; empty after an early signal
   * @throws UserException with all problems, one per line
   */
  Optional<ScoresFile> refuseWhatCannotRun(Consumer<String> said) {
    return saying(
        line -> {
          // The real runs count idle workers over all rounds, and not over these few
          if (!line.contains(" sent no change in ")) {
            said.accept(line);
          }
        },
        () -> {
          checkAttacks();
          return scores;
        });
  }

  /** Whether a clean run in this process soon has a step whose seconds pass a test. */
  boolean hasStep(DoublePredicate fast) {
    StepTimer timer = new StepTimer(Duration.ofSeconds(2), fast, stop);
    // The real runs say it all again, and this one also that it was stopped
    return saying(line -> {}, () -> timer.run(registry, plan.config(RedTeamRequest.NONE)));
  }

  /** Runs some work, whose runs share a model. */
  private <T> T saying(Consumer<String> said, Supplier<T> work) {
    PrintStream err = System.err;
    try (model;
        PrintStream captured = new PrintStream(new LineStream(said), true, UTF_8)) {
      System.setErr(captured);
      return work.get();
    } finally {
      System.setErr(err);
    }
  }

  private void checkAttacks() {
    Map<String, UserException> problems = new LinkedHashMap<>();
    for (String attack : plan.attacks()) {
      if (stop.isAsked()) {
        return;
      }
      try {
        build(attack);
        if (attack.equals(plan.attacks().get(0))) {
          rehearse();
        }
      } catch (UserException e) {
        // The runner calls the option --attack
        UserException problem =
            e.option().equals(Optional.of("attack")) ? e.renamed("--attacks") : e;
        problems.putIfAbsent(problem.getMessage(), problem);
      }
    }
    if (problems.size() == 1) {
      // It keeps its option, which the caller names as it was typed
      throw problems.values().iterator().next();
    } else if (!problems.isEmpty()) {
      throw new UserException(String.join("\nerror: ", problems.keySet()));
    }
  }

  private void build(String attack) {
    if (!attack.equals(RedTeamRequest.NONE)) {
      try {
        registry.describe(Attack.KIND, PluginSpec.parse(plan.runnable(attack)).name());
      } catch (UserException e) {
        // Checked separately, since an error in the defence would hide this one
        throw e.inOption("attacks");
      }
    }
    Training.prepare(registry, plan.config(attack), stop, 0).close();
  }

  private void rehearse() {
    RunConfig config = plan.rehearsal();
    Experiment experiment =
        Experiment.create(registry, config.experiment(), config.numerics().seed());
    if (!plan.targets().attacks().isEmpty() && experiment.test().access() == ExampleAccess.ABSENT) {
      throw UserException.option(
          "attacks", "measuring a targeted attack needs examples on the server; give --test-data");
    }
    Criterion usual = Criterion.usual(experiment);
    Criterion metric = judging.metric(usual);
    metric.check(experiment.train().shape());
    try (Training training = Training.prepare(registry, config, stop, 0)) {
      scores = Optional.of(ScoresFile.empty(usual, metric, training.warnings()));
      assess(training).required(metric);
    }
  }

  private static Assessment assess(Training training) {
    try {
      return Assessment.of(training.scores(training.run()));
    } catch (DivergedException e) {
      return Assessment.DIVERGED;
    }
  }
}
