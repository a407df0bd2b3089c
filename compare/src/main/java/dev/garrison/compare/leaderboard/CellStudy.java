package dev.garrison.compare.leaderboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.leaderboard.Batches.Job;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures cells in worker processes. They stay in the folder, so the same build resumes there. */
final class CellStudy {
  private static final String CELLS = "cells";

  private static final int HASH_DIGITS = 12;

  private final Batches batches;
  private final Path store;

  CellStudy(Batches batches, Path folder) {
    this.batches = batches;
    this.store = folder.toAbsolutePath().resolve(CELLS);
  }

  /** Returns the cells' measurements and refusals, in their order. */
  Results measure(List<CellJob> cells) throws IOException {
    List<Job> jobs = new ArrayList<>();
    for (CellJob cell : cells) {
      Path folder = store.resolve(key(cell));
      discardIfFailed(folder);
      Manifest command = Manifest.ofCommand(CellProcess.command(cell, folder));
      jobs.add(new Job(cell.name(), key(cell), command));
    }
    List<Measurement> measurements = new ArrayList<>();
    List<Results.Refusal> refusals = new ArrayList<>();
    for (StoredRun run : batches.make(store, jobs)) {
      Results cell = Results.read(run.folder());
      measurements.addAll(cell.measurements());
      refusals.addAll(cell.refusals());
    }
    return Results.measuredHere(Protocol.VERSION, measurements, refusals);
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
}
