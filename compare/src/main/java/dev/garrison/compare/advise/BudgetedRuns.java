package dev.garrison.compare.advise;

import com.google.common.collect.ImmutableMap;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.batch.Batch;
import dev.garrison.compare.batch.BatchProgress;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.redteam.Processes;
import dev.garrison.compare.redteam.TrialProcess;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.Machine;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.ProgressLines;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/** Has the sweep's workers make runs, and stops them when the budget is spent. One thread. */
final class BudgetedRuns {
  /** Seconds for starting the JVM, ending the workers and printing the advice. */
  private static final double RESERVE = 5;

  private final AdviceOptions options;
  private final DoubleSupplier seconds;
  private final StopSignal stop;
  private final RunWarnings warnings = new RunWarnings();

  /** Wall time per run in the latest batch. */
  private double pace;

  /** The same for the latest batch in this process. */
  private double paceHere;

  /** The seconds are counted from the start of the budget. */
  BudgetedRuns(AdviceOptions options, DoubleSupplier seconds, StopSignal stop) {
    this.options = options;
    this.seconds = seconds;
    this.stop = stop;
  }

  /** Returns what the runs so far have warned of. */
  List<RunWarnings.Warning> warnings() {
    return warnings.all();
  }

  private double left() {
    return options.budget() - RESERVE - seconds.getAsDouble();
  }

  /** About how many more runs there is time for. */
  int affordable() {
    return (int) (left() / pace);
  }

  /**
   * Makes runs in order, and returns the scores of those that ended in time.
   *
   * @param share of the remaining time that they may take
   * @throws UserException if a run was refused
   */
  <K> Map<K, Heat.Score> make(String title, ImmutableMap<K, OptionValues> runs, double share)
      throws IOException {
    if (runs.isEmpty() || stop.isAsked() || left() <= 0) {
      return Map.of();
    }
    if (options.progress()) {
      System.err.printf(
          "%s (runs: %d, time left: %s)%n", title, runs.size(), ProgressLines.clock(left()));
    }
    int processes = processes(runs.size());
    double start = seconds.getAsDouble();
    Collected<K> collected = new Collected<>(runs.keySet().asList());
    stop.whenAsked(collected.end::ask);
    CompletableFuture.delayedExecutor(
            (long) (1e3 * share * left()), TimeUnit.MILLISECONDS, Runnable::run)
        .execute(collected.end::ask);
    try (ScratchFolder folder = ScratchFolder.create()) {
      List<Manifest> manifests = runs.values().stream().map(Manifest::unchecked).toList();
      Batch.of(folder.path(), manifests, collected.progress, collected)
          .makeLocally(SweepWorker::new, TrialProcess.class, processes, collected.end);
    }
    pace = (seconds.getAsDouble() - start) / Math.max(1, collected.scores.size());
    paceHere = processes == 1 ? pace : paceHere;
    return collected.scores;
  }

  private int processes(int runs) {
    if (options.processes().isPresent()) {
      return Math.min(runs, options.processes().getAsInt());
    }
    OptionValues training = options.training();
    // One process occupies a whole GPU
    int cores =
        HostFlags.USE_GPU.isGiven(training) || HostFlags.REUSE_GPU.isGiven(training)
            ? 1
            : Runtime.getRuntime().availableProcessors() / Flags.WORKER_THREADS.get(training);
    int fitting =
        Processes.fitting(
            cores, runs, Machine.availableMemory(), Machine.peakMemory().orElse(1L << 30));
    return Processes.areFaster(runs * paceHere, fitting) ? fitting : 1;
  }

  private final class Collected<K> implements Batch.Listener {
    final StopSignal end = new StopSignal();
    final Map<K, Heat.Score> scores = new HashMap<>();
    final BatchProgress progress;
    private final List<K> keys;

    Collected(List<K> keys) {
      this.keys = keys;
      this.progress =
          new BatchProgress(keys.size(), 0, options.progress() && Terminal.width(0) > 0);
    }

    @Override
    public String name(int index) {
      return keys.get(index).toString();
    }

    @Override
    public void printed(int index, String line) {
      warnings.addLine(name(index), line).ifPresent(warning -> progress.println(warning.line()));
    }

    @Override
    public String ended(int index, StoredRun run) throws IOException {
      if (run.isDone()) {
        scores.put(keys.get(index), score(run));
      } else if (keys.get(index) instanceof Heat heat && isExcused(heat, run)) {
        scores.put(
            keys.get(index),
            new Heat.Score(
                Assessment.DIVERGED, Double.NaN, Double.NaN, List.of(run.failure().orElseThrow())));
      } else if (!end.isAsked()) {
        String reason = name(index) + ": " + run.failure().orElseThrow();
        if (run.trace().isEmpty()) {
          throw new UserException(reason);
        }
        progress.println(run.trace().get().strip());
        throw new IOException(reason);
      }
      return "";
    }
  }

  /** Another seed or attack may shift the weights past what a rule takes, which is a lost run. */
  private static boolean isExcused(Heat heat, StoredRun run) throws IOException {
    return heat.defence().weighted()
        && run.failure().filter(reason -> reason.contains("half of the weight")).isPresent();
  }

  static Heat.Score score(StoredRun run) throws IOException {
    StoredRun.Result result = run.result();
    Map<String, Double> all = result.scores();

    if (!result.diverged()
        && all.keySet().stream().noneMatch(key -> key.startsWith(EvaluationLine.VALIDATION))) {
      throw UserException.option(
          "validation",
          "holds out no example, since workers have few or share them; raise it, or take another --partition");
    }
    if (all.containsKey(StoredRun.Result.SKIPPED_MOST)) {
      return Heat.Score.HALTED;
    }
    // A result omits what is not finite, and the loss may overflow on the validation examples alone
    boolean finite = all.containsKey(EvaluationLine.VALIDATION + EvaluationLine.LOSS);
    return new Heat.Score(
        finite ? run.assessment(true) : Assessment.DIVERGED,
        all.getOrDefault(EvaluationLine.VALIDATION + EvaluationLine.ATTACK_SUCCESS, Double.NaN),
        all.getOrDefault(StoredRun.Result.DEFENCE_MS, Double.NaN),
        AttackNotes.read(run.folder()).remarks(),
        TriggerProbe.Result.read(run.folder()),
        false);
  }
}
