package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.gson.JsonPrimitive;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.core.ShellWords;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Evaluation;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.diagnostics.RowOwners;
import dev.garrison.runner.diagnostics.UnusedRows;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.outcome.Members;
import dev.garrison.runner.outcome.OutcomeBuilder;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.outcome.SimulatedWorkers;
import dev.garrison.runner.process.DeployedRunner;
import dev.garrison.runner.records.WorkerTotals;
import dev.garrison.runner.stored.PrivacyClaim;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.runner.transport.WorkerNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiConsumer;

/**
 * Turns what a command knows at its end into the run's outcome, and that into its result. One
 * thread.
 */
final class Conclusion {
  private final PreparedRun run;
  private Optional<RunOutcome> outcome = Optional.empty();
  private Optional<Path> dir = Optional.empty();
  private double unusedShare;
  private Optional<Members> members = Optional.empty();

  /** Empty if the run had all its steps before this command. */
  private Optional<TimingReport> timing = Optional.empty();

  Conclusion(PreparedRun run) {
    this.run = run;
  }

  /** Says that this command trains, and where. */
  void trains(Optional<Path> folder, TimingReport steps) {
    dir = folder;
    timing = Optional.of(steps);
  }

  /** Sets the share of the training rows that absent workers kept from the model. */
  void leftUnused(double share) {
    unusedShare = share;
  }

  /** Sets whose data the model came from. */
  void cameFrom(Members owners) {
    members = Optional.of(owners);
  }

  /** Concludes a run that had all its steps before this command. */
  void recall(Evaluation evaluation, Optional<Degradation> degradation) {
    dir = run.config.outputs().runDir();
    UncheckedIo.run(
        () -> reach(run.firstStep, Optional.of(evaluation), AttackNotes.NONE, degradation));
  }

  /** Concludes a run whose records are closed. One that failed may lack a final evaluation. */
  void reach(
      long step,
      Optional<Evaluation> evaluation,
      AttackNotes attack,
      Optional<Degradation> degradation)
      throws IOException {
    OutcomeBuilder facts = new OutcomeBuilder(run.identity, dir, step, skipped());
    if (run.further.latest().containsKey(EvaluationLine.BEST_STEP)) {
      // The kept step is known even if no site sends test scores
      facts.scores(run.further.step(), run.further.latest());
    }
    evaluation
        .filter(Evaluator::isScored)
        .ifPresent(last -> facts.scores(run.further.step(), scores(last)));
    facts.scorecard(run.verdict.card());
    facts.attack(attack);
    facts.holdings(RowOwners.byWorker(run.parts.experiment().train(), run.trainer));
    facts.nodes(WorkerNodes.of(run.config, run.parts.copies()));
    run.sources.ifPresent(review -> facts.sources(review.report(run.verdict.card())));
    facts.unusedShare(unusedShare);
    members.ifPresent(facts::members);
    run.parts.notes().lines().forEach(facts::note);
    run.verdict.note().ifPresent(text -> facts.note("note", text));
    degradation.ifPresent(facts::degraded);
    if (timing.isEmpty()) {
      facts.inherit();
      if (degradation.isEmpty()) {
        UnusedRows.judge(run.config, facts.unusedShare(), facts.members())
            .ifPresent(facts::degraded);
      }
    }
    outcome = Optional.of(facts.build());
  }

  Optional<RunOutcome> outcome() {
    return outcome;
  }

  /** Says how to make the missing steps. A run that another program placed needs that one again. */
  String resumption(Path folder) {
    if (PythonCaller.exists()) {
      return "call again with checkpoint_dir=%s, and until_step=%d as the length"
          .formatted(new JsonPrimitive(folder.toString()), run.span.lastStep());
    }
    boolean canBeDeployed =
        DeployedRunner.isThisProcess()
            && run.config.cluster().filter(cluster -> !cluster.spec().hasFreePorts()).isPresent();
    if ((run.config.behaviour().endWithInput() && !canBeDeployed)
        || run.config.peers().isPresent()) {
      return "give the command again, with %s %s %s %d as its folder and length"
          .formatted(
              HostFlags.CHECKPOINT_DIR,
              ShellWords.quoted(folder.toString()),
              Flags.UNTIL_STEP,
              run.span.lastStep());
    }

    List<String> words = new ArrayList<>(List.of(folder.toString()));
    words.addAll(RunOptions.furtherOutputs(run.config));
    // The deployer takes the cluster down with it
    String command = canBeDeployed ? "garrison deploy " : "garrison resume ";
    return command + ShellWords.join(words);
  }

  /** Returns whether several workers train one model, and are real or under attack. */
  private boolean mayHaveLiars() {
    return run.config.population().workers() > 1
        && !run.config.isEnsemble()
        && !SimulatedWorkers.areUndisturbed(run.config);
  }

  private long skipped() {
    return timing.map(TimingReport::skipped).orElse(0L);
  }

  private Map<String, Double> scores(Evaluation evaluation) {
    return EvaluationLine.of(0, 0, evaluation).with(run.further.latest()).metrics();
  }

  /**
   * The scores of the result line. Unlike the outcome's, they never fall back on an earlier
   * evaluation.
   */
  ImmutableMap<String, Double> scores(RunResult result) {
    ImmutableMap.Builder<String, Double> all =
        ImmutableMap.<String, Double>builder().putAll(scores(result.evaluation()));
    PrivacyClaim.of(run.identity)
        .map(claim ->
            outcome
                .filter(reached -> reached.step() == result.step())
                .map(reached -> reached.epsilon().orElseThrow())
                .orElseGet(() -> claim.epsilon(result.step())))
        .ifPresent(epsilon -> all.put(PrivacyClaim.KEY, epsilon));
    outcome
        .map(RunOutcome::unusedShare)
        .filter(share -> share > 0)
        .ifPresent(share -> all.put(RunOutcome.UNUSED_SHARE, share));
    outcome
        .flatMap(RunOutcome::members)
        .ifPresent(owners -> {
          all.putAll(owners.worstScores()).put(Members.KEY, (double) owners.count());
          owners.rows().ifPresent(rows -> all.put(Members.ROWS, (double) rows));
        });
    return all.buildOrThrow();
  }

  /**
   * The outcome as a result.
   *
   * @param opening the summary's lines on what this command did
   */
  RunResult result(
      Evaluation evaluation,
      OptionalDouble bestAccuracy,
      String opening,
      ImmutableList<WorkerTotals> workers) {
    RunOutcome reached = outcome.orElseThrow();
    StringBuilder summary =
        new StringBuilder(opening).append(run.verdict.text(reached.scorecard()));
    BiConsumer<String, String> line = (topic, text) -> summary.append(topic + ": " + text + "\n");
    if (timing.isPresent()) {
      reached.attackNotes().forEach(text -> line.accept("attack", text));
    }
    reached
        .sources()
        .ifPresent(report -> report.lines().forEach(text -> line.accept("sources", text)));
    reached.notes().forEach(line);
    if (dir.isEmpty() && mayHaveLiars()) {
      summary.append(
          RunResult.NOT_JUDGED + "A run without a folder names no liar; give --checkpoint-dir.\n");
    }
    reached.degradation().map(Degradation::line).ifPresent(summary::append);
    if (reached.wasStopped() && dir.isPresent() && run.config.checkpoint().isEnabled()) {
      line.accept("resume", resumption(dir.get()));
    }
    reached.privacyStatement().ifPresent(text -> line.accept("privacy", text));
    return new RunResult(
        reached.step(),
        evaluation,
        bestAccuracy,
        run.parts.tellsText(),
        timing.map(TimingReport::stepsPerSecond).orElse(0.0),
        skipped(),
        dir,
        summary.toString(),
        workers,
        reached.degradation());
  }
}
