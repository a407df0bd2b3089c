package dev.garrison.compare.leaderboard;

import dev.garrison.compare.batch.Batch;
import dev.garrison.compare.batch.BatchProgress;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Measures cells in long-lived processes, and stops at the first failure. */
final class Batches {
  private static final String ERROR = "error: ";

  private final int processes;
  private final StopSignal stop;
  private final RunWarnings warnings = new RunWarnings();

  /**
   * The command of one cell.
   *
   * @param name for the progress and for errors
   * @param key the name of its folder in the store; a job whose folder has a result is not repeated
   */
  record Job(String name, String key, Manifest manifest) {}

  Batches(int processes, StopSignal stop) {
    this.processes = processes;
    this.stop = stop;
  }

  /**
   * Returns the finished jobs, in their order.
   *
   * @throws UserException if a job was refused
   * @throws CancellationException if the program was asked to stop
   */
  List<StoredRun> make(Path store, List<Job> jobs) throws IOException {
    Map<String, Manifest> manifests = new LinkedHashMap<>();
    jobs.forEach(job -> manifests.put(job.key(), job.manifest()));
    Path list = new RunStore(store.toAbsolutePath()).order(manifests);
    List<StoredRun> runs = RunStore.listed(list);
    for (int index = 0; index < runs.size(); index++) {
      if (runs.get(index).isDone()) {
        warnings
            .addLog(jobs.get(index).name(), runs.get(index))
            .forEach(warning -> System.err.println(warning.line()));
      }
    }
    int done = (int) runs.stream().filter(StoredRun::isDone).count();
    BatchProgress progress = new BatchProgress(jobs.size(), done, true);
    Watcher watcher = new Watcher(jobs, progress);
    stop.whenAsked(watcher.end::ask);
    Batch batch = new Batch(list, progress, watcher);
    if (processes == 1 || batch.isOver()) {
      batch.makeHere(CellProcess::worker, watcher.end);
    } else {
      batch.makeOn(
          Engine.of(OptionValues.none()), CellProcess.class, processes, false, watcher.end);
    }
    if (stop.isAsked()) {
      throw new CancellationException();
    }
    if (watcher.failure.isPresent()) {
      throw watcher.failure.get();
    }
    if (!batch.isOver()) {
      throw new IOException("the worker processes ended early; try --processes 1");
    }
    return runs;
  }

  /** Returns the warnings that were shown. */
  RunWarnings warnings() {
    return warnings;
  }

  private final class Watcher implements Batch.Listener {
    private final List<Job> jobs;
    private final BatchProgress progress;
    private final StopSignal end = new StopSignal();
    private Optional<UserException> failure = Optional.empty();

    Watcher(List<Job> jobs, BatchProgress progress) {
      this.jobs = jobs;
      this.progress = progress;
    }

    @Override
    public String name(int index) {
      return jobs.get(index).name();
    }

    @Override
    public void printed(int index, String line) {
      warnings.addLine(name(index), line).ifPresent(warning -> progress.println(warning.line()));
    }

    @Override
    public String ended(int index, StoredRun run) throws IOException {
      Optional<String> reason = run.isDone() ? commandError(run) : run.failure();
      if (reason.isPresent() && !end.isAsked()) {
        run.trace().map(String::strip).ifPresent(progress::println);
        failure = Optional.of(new UserException(name(index) + ": " + reason.get()));
        end.ask();
      }
      return reason.isEmpty() ? "done" : "";
    }

    private static Optional<String> commandError(StoredRun run) throws IOException {
      int status = run.result().scores().getOrDefault(StoredRun.Result.STATUS, 0.0).intValue();
      if (status == 0) {
        return Optional.empty();
      }
      return Files.readAllLines(run.folder().resolve(StoredRun.LOG)).stream()
          .filter(line -> line.startsWith(ERROR))
          .map(line -> line.substring(ERROR.length()))
          .findFirst()
          .or(() -> Optional.of("it ended with status " + status));
    }
  }
}
