package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.RunStatus;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.runner.transport.sites.SiteTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Answers a command whose run already has all its steps. */
record CompletedRun(PreparedRun run) {
  /**
   * Such a run has all its steps, but may lack its last evaluation, its figures and its page. A
   * cluster is not woken for that.
   */
  boolean wasKilledAtItsEnd() {
    return !run.config.onlyDelivers()
        && run.config.cluster().isEmpty()
        && run.config.peers().isEmpty()
        && run.config.outputs().exportDir().isEmpty()
        && run.config
            .outputs()
            .runDir()
            .flatMap(SavedRun::findIntact)
            .filter(SavedRun::hasEnded)
            .isEmpty();
  }

  /** Scores the model again, and writes its predictions and any missing export. */
  RunResult result(ResultModel chosen, Conclusion conclusion) {
    if (run.config.onlyDelivers()) {
      deliver(chosen);
    }
    run.further.endsAt(chosen.step());
    boolean scoredBySites = run.parts.experiment().test().access() == ExampleAccess.ABSENT;
    Evaluation evaluation =
        recorded()
            .filter(
                line -> scoredBySites || !(run.selection.keepsBest() || run.code.mayChangeScores()))
            .orElseGet(() -> evaluateHere(chosen));
    if (run.selection.keepsBest()) {
      run.further.keep(chosen);
    }

    run.verdict.conclude(run.further.complete(chosen.step(), chosen.model()), false);
    run.config.outputs().exportDir().ifPresent(dir -> export(dir, chosen));
    run.config.outputs().predictions().ifPresent(file -> run.predict(file, chosen));
    conclusion.recall(
        evaluation,
        run.config
            .outputs()
            .runDir()
            .flatMap(dir -> Degradations.stored(run.identity, dir, run.firstStep)));
    return conclusion.result(
        evaluation, evaluation.accuracy(), summary(chosen), ImmutableList.of());
  }

  private void export(Path dir, ResultModel chosen) {
    if (Files.exists(dir)) {
      int threads = run.config.numerics().workerThreads();
      UncheckedIo.run(() -> ExistingExport.check(dir, own -> run.export(own, chosen), threads));
    } else {
      run.export(dir, chosen);
    }
  }

  private String summary(ResultModel chosen) {
    if (run.config.onlyDelivers()) {
      return "delivered the model of step " + chosen.step() + "\n";
    }
    return run.selection.stopsAt(run.firstStep)
        ? "the run has already " + run.selection.note(run.firstStep)
        : "--until-step %d: the run is at step %d already\n"
            .formatted(run.config.resuming().untilStep(), run.firstStep);
  }

  /** Sites take what they get for a final model, so an unfinished or failed run sends none. */
  private void deliver(ResultModel chosen) {
    Path dir = run.config.outputs().runDir().orElseThrow();
    if (Degradations.stored(run.identity, dir, run.firstStep).isPresent()) {
      throw HostFlags.DELIVER_TO.refusal(
          "the run failed, so it has no final model; see its report");
    } else if (!run.span.hasReachedItsEnd() && !wasCompletedAtItsCheckpoint(dir)) {
      throw HostFlags.DELIVER_TO.refusal(
          "the run is not complete at step %d; resume it without this option"
              .formatted(run.firstStep));
    }
    ((SiteTransport) run.parts.transport())
        .deliverLate(run.firstStep, chosen.step(), chosen.model());
  }

  private boolean wasCompletedAtItsCheckpoint(Path dir) {
    return RunStatus.read(dir)
        .filter(status -> status.state() == RunStatus.State.COMPLETE)
        .filter(status -> status.sites().step() == run.firstStep)
        .isPresent();
  }

  private Optional<Evaluation> recorded() {
    return run.config.outputs().evaluationFile().stream()
        .filter(file -> UncheckedIo.get(() -> FileDigests.isUnchanged(file)))
        .flatMap(file -> UncheckedIo.get(() -> EvaluationFile.read(file)).stream())
        .filter(line -> line.step() == run.firstStep)
        .reduce((one, later) -> later)
        .flatMap(EvaluationLine::evaluation);
  }

  private Evaluation evaluateHere(ResultModel chosen) {
    return run.parts.experiment().test().access() == ExampleAccess.ABSENT
        ? Evaluator.UNSCORED
        : run.here.evaluate(chosen.step(), chosen.model());
  }
}
