package dev.garrison.compare.leaderboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.garrison.compare.batch.Batch;
import dev.garrison.compare.batch.BatchProgress;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Measures cells in worker processes. They stay in the folder, so the same build resumes there. */
final class CellStudy {
  private static final String CELLS = "cells";

  private static final int HASH_DIGITS = 12;

  private static final String ERROR = "error: ";

  private final int processes;
  private final StopSignal stop;
  private final RunWarnings warnings = new RunWarnings();
  private final Path store;

  CellStudy(int processes, StopSignal stop, Path folder) {
    this.processes = processes;
    this.stop = stop;
    this.store = folder.toAbsolutePath().resolve(CELLS);
  }

  /** Returns the warnings that were shown. */
  RunWarnings warnings() {
    return warnings;
  }

  /**
   * Returns the cells' measurements and refusals, in their order. Stops at the first failure.
   *
   * @throws UserException if a cell has failed
   * @throws CancellationException if the program was asked to stop
   */
  Results measure(List<CellJob> cells) throws IOException {
    Map<String, Manifest> commands = new LinkedHashMap<>();
    for (CellJob cell : cells) {
      Path folder = store.resolve(key(cell));
      discardIfFailed(folder);
      commands.put(key(cell), Manifest.ofCommand(CellProcess.command(cell, folder)));
    }
    Path list = new RunStore(store).order(commands);
    make(list, cells);
    List<Measurement> measurements = new ArrayList<>();
    List<Results.Refusal> refusals = new ArrayList<>();
    for (StoredRun run : RunStore.listed(list)) {
      Results cell = Results.read(run.folder());
      measurements.addAll(cell.measurements());
      refusals.addAll(cell.refusals());
    }
    return Results.measuredHere(Protocol.VERSION, measurements, refusals);
  }

  private void make(Path list, List<CellJob> cells) throws IOException {
    int done = 0;
    for (CellJob cell : cells) {
      StoredRun run = new StoredRun(store.resolve(key(cell)));
      if (run.isDone()) {
        done++;
        warnings.addLog(cell.name(), run).forEach(warning -> System.err.println(warning.line()));
      }
    }
    if (done < cells.size()) {
      System.err.println(opening(cells));
    }
    Watcher watcher = new Watcher(cells, new BatchProgress(cells.size(), done, true));
    stop.whenAsked(watcher.end::ask);
    new Batch(list, watcher.progress, watcher)
        .makeLocally(CellProcess::worker, CellProcess.class, processes, watcher.end);
    if (stop.isAsked()) {
      throw new CancellationException();
    }
    if (watcher.failure.isPresent()) {
      throw watcher.failure.get();
    }
  }

  private static String opening(List<CellJob> cells) {
    List<String> defences = cells.stream().map(CellJob::defence).distinct().toList();
    List<String> settings = cells.stream().map(CellJob::setting).distinct().toList();
    return "measuring the accuracy of %s under attack (settings: %s); a line follows for each setting, which can take many minutes"
        .formatted(
            defences.size() == 1 ? defences.get(0) : defences.size() + " defences",
            String.join(", ", settings));
  }

  private static String key(CellJob cell) {
    String identity = EarlierResults.thisBuild() + Json.COMPACT.text(cell);
    String hash = Hashing.sha256().hashString(identity, UTF_8).toString();
    String name = Entry.fileName(cell.defence() + "-" + cell.setting());
    return name + "-" + hash.substring(0, HASH_DIGITS);
  }

  /** A store counts a command as done whatever its status, so a failure would stay for ever. */
  private static void discardIfFailed(Path folder) throws IOException {
    if (new StoredRun(folder).isDone() && !Files.exists(folder.resolve(Results.FILE))) {
      Durable.discard(folder);
    }
  }

  private final class Watcher implements Batch.Listener {
    private final List<CellJob> cells;
    private final BatchProgress progress;
    private final StopSignal end = new StopSignal();
    private Optional<UserException> failure = Optional.empty();

    Watcher(List<CellJob> cells, BatchProgress progress) {
      this.cells = cells;
      this.progress = progress;
    }

    @Override
    public String name(int index) {
      return cells.get(index).name();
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
