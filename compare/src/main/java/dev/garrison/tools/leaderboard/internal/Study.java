package dev.garrison.tools.leaderboard.internal;

import dev.garrison.core.PluginRegistry;
import dev.garrison.tools.common.ScratchFolder;
import dev.garrison.tools.leaderboard.internal.Batches.Job;
import dev.garrison.tools.leaderboard.internal.RateTuning.Cell;
import dev.garrison.tools.redteam.RedTeamResult;
import dev.garrison.tools.sweep.store.Manifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures defences by version 1. Tuning runs and red teams stay in the folder, so the same build
 * resumes there.
 */
final class Study {
  /** How far behind the leader a defence has clearly failed, so that one seed is enough. */
  static final double FAILED = 0.10;

  static final String TUNING = "tuning";
  static final String RED_TEAMS = "redteams";

  private final Benchmark benchmark;
  private final PluginRegistry registry;
  private final Batches batches;
  private final Path folder;

  Study(Benchmark benchmark, PluginRegistry registry, Batches batches, Path folder) {
    this.benchmark = benchmark;
    this.registry = registry;
    this.batches = batches;
    this.folder = folder.toAbsolutePath();
  }

  /** Returns all measurements. A single entry is its own leader, and so gets every seed. */
  List<Measurement> measure(List<Entry> entries) throws IOException {
    List<Cell> cells =
        new RateTuning(registry, batches, folder.resolve(TUNING)).tune(benchmark, entries);
    List<Long> seeds = benchmark.seeds();
    if (entries.size() == 1 || seeds.size() == 1) {
      return attack(cells, seeds);
    }
    List<Measurement> all = new ArrayList<>(attack(cells, seeds.subList(0, 1)));
    List<Standing> ranking = Standing.rank(all);
    double least = ranking.get(0).worst() - FAILED;
    List<String> contenders =
        ranking.stream().filter(row -> row.worst() >= least).map(Standing::defence).toList();
    List<Cell> repeated =
        cells.stream().filter(cell -> contenders.contains(cell.entry().name())).toList();
    all.addAll(attack(repeated, seeds.subList(1, seeds.size())));
    return all;
  }

  /** Runs a red team for each cell and seed. */
  List<Measurement> attack(List<Cell> cells, List<Long> seeds) throws IOException {
    List<Job> jobs = new ArrayList<>();
    cells.forEach(cell -> seeds.forEach(seed -> jobs.add(job(cell, seed))));
    System.err.printf("running %d red teams%n", jobs.size());
    // A red team resumes by itself, so the record of its command need not stay
    try (ScratchFolder commands = ScratchFolder.create()) {
      batches.make(commands.path(), jobs, Batches.Kind.RED_TEAMS);
    }
    List<Measurement> measurements = new ArrayList<>();
    for (Cell cell : cells) {
      for (long seed : seeds) {
        batches.showWarningsOf(reportDir(cell, seed), cell.name());
        List<RedTeamResult> runs = RedTeamResult.read(reportDir(cell, seed));
        measurements.add(Measurement.of(cell.entry(), cell.setting().name(), cell.rate(), runs));
      }
    }
    return measurements;
  }

  private Job job(Cell cell, long seed) {
    Path reportDir = reportDir(cell, seed);
    List<String> command = new ArrayList<>(List.of("redteam", "--no-control", "--no-progress"));
    command.addAll(
        cell.options()
            .with("attacks", benchmark.attacks())
            .with("metric", "accuracy")
            .with("seed", seed)
            .with("processes", 1)
            .with("report-dir", reportDir)
            .words());
    String name = cell.name() + ", seed " + seed;
    return new Job(name, reportDir.getFileName().toString(), Manifest.ofCommand(command));
  }

  /** The rate is in the name, since another build may tune another one. */
  private Path reportDir(Cell cell, long seed) {
    String name =
        "%s-%s-%s-%d"
            .formatted(cell.entry().folderName(), cell.setting().name(), cell.rate(), seed);
    return folder.resolve(RED_TEAMS).resolve(name);
  }
}
