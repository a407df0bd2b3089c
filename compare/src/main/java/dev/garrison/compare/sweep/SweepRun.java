package dev.garrison.compare.sweep;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import dev.garrison.compare.batch.Batch;
import dev.garrison.compare.batch.BatchProgress;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.redteam.Processes;
import dev.garrison.compare.sweep.grid.Grid;
import dev.garrison.compare.sweep.grid.GridLimit;
import dev.garrison.compare.sweep.grid.GridOrigin;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.grid.Where;
import dev.garrison.compare.sweep.results.Query;
import dev.garrison.compare.sweep.results.SqlIndex;
import dev.garrison.compare.sweep.results.SweepReport;
import dev.garrison.compare.sweep.results.Tuning;
import dev.garrison.compare.sweep.store.Cost;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.Manifests;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.Stage;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.Failure;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.pages.Html;
import dev.garrison.runner.pages.PageServer;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.process.Machine;
import dev.garrison.runner.provenance.RunDevice;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One sweep, from its plan to its report. Tables go to standard output, all else to standard error.
 * One thread.
 */
final class SweepRun implements AutoCloseable {

  private final Arguments arguments;
  private final String command;
  private final StopSignal stop;
  private final Path file;
  private final Grid grid;
  private final GridOrigin origin;

  /** The cells that are asked for. */
  private final List<Setting> cells;

  /** The seeds of the final runs that are asked for. */
  private final List<Long> seeds;

  private final Engine engine;
  private final TextTable.Format format;
  private final Path folder;
  private final RunStore store;
  private final List<OptionValues> tables;
  private final Manifests manifests;
  private final PrintStream plan;

  /** What is ordered so far; the page's server reads it. */
  private volatile SweepFile ordered;

  SweepRun(Arguments arguments, Path file, String command, StopSignal stop) throws IOException {
    this.file = file;
    this.arguments = arguments;
    this.command = command;
    this.stop = stop;
    String whose = SweepOptions.FORMAT.get(arguments);
    if (!whose.matches("garrison|byzfl")) {
      throw SweepOptions.FORMAT
          .expected("garrison or byzfl", whose)
          .withRemedy("--as chooses the tables' format");
    }
    // A wrong number shows before the grid is planned
    SweepOptions.PROCESSES.find(arguments);
    engine = Engine.of(arguments);
    format = SweepOptions.AS.get(arguments);
    grid = Grid.read(file, whose.equals("byzfl"), SweepOptions.QUICK.isGiven(arguments));
    cells = Where.filter(grid.cells(), Where.OPTION.get(arguments));
    seeds = firstSeeds(arguments, grid.seeds());
    GridLimit.check(
        cells.stream().mapToDouble(cell -> cell.seeds(seeds).size()).sum()
            + (double) tunedCells().size() * grid.candidates().size() * grid.tuningSeeds().size(),
        "runs");
    folder = SweepOptions.folder(arguments, file, !limits().isEmpty());
    OutputPlace.checkFolder("dir", folder);
    new CommandInputs()
        .addWithNamed(file)
        .checkFolder(
            "dir",
            folder,
            entry ->
                entry.endsWith(SweepFile.NAME)
                    || Chart.ENDINGS.contains(MoreFiles.getFileExtension(entry)));
    store = RunStore.beside(folder);
    origin = GridOrigin.of(folder, file);
    tables =
        grid.tables().stream().map(Query::parse).map(this::narrowed).map(this::scored).toList();
    plan = SweepOptions.PLAN.isGiven(arguments) ? System.out : System.err;
    manifests = new Manifests(GridLines.locating(file, grid.cells().get(0)::options));
    ordered = sweep(List.of());
    if (SweepOptions.PLAN.isGiven(arguments)) {
      manifests.forbidDownloads();
    }
  }

  private static List<Long> firstSeeds(Arguments arguments, List<Long> all) {
    int count = SweepOptions.SEEDS.find(arguments).orElse(all.size());
    if (count > all.size()) {
      throw SweepOptions.SEEDS
          .expected("at most the grid's " + all.size(), count)
          .withRemedy("add more to \"seeds\" in the grid");
    }
    return all.subList(0, count);
  }

  /** What makes this sweep a part of its grid, in words; empty for the whole. */
  private List<String> limits() {
    List<String> limits = new ArrayList<>(Where.OPTION.get(arguments));
    if (seeds.size() < grid.seeds().size()) {
      limits.add("%d of %d seeds".formatted(seeds.size(), grid.seeds().size()));
    }
    return limits;
  }

  private OptionValues scored(OptionValues table) {
    return Query.METRIC.isGiven(table)
        ? table
        : Query.METRIC
            .find(arguments)
            .map(name -> table.with(Query.METRIC.name(), name))
            .orElse(table);
  }

  /** The query whose metric the report shows: the command's own, or else the first table's. */
  private OptionValues mainQuery() {
    return Query.METRIC.isGiven(arguments) ? scored(OptionValues.none()) : tables.get(0);
  }

  /** A table of a part says so in its title. */
  private OptionValues narrowed(OptionValues table) {
    return Where.OPTION.isGiven(arguments)
        ? table.with(
            "where",
            Stream.concat(Where.OPTION.get(table).stream(), Where.OPTION.get(arguments).stream())
                .toList())
        : table;
  }

  /** The runs that choose the tuned options, and the final runs as far as they are known. */
  private record Stages(Stage tuning, Stage last, SweepFile planned) {}

  /** Plans all runs, and refuses a mistake in any of them or in a table. */
  private Stages checkedStages() throws IOException {
    Stage tuning = GridLines.locating(file, this::tuningStage);
    Stage last = GridLines.locating(file, () -> finalStage(tuning));
    if (last.runs().isEmpty()) {
      throw new UserException("no run can be made: " + last.entries().get(0).obstacle());
    }
    SweepFile planned = sweep(Iterables.concat(tuning.entries(), last.entries()));
    // A mistake in a table shows now, and not after hours
    for (OptionValues table :
        Sets.newLinkedHashSet(Iterables.concat(tables, List.of(mainQuery())))) {
      if (manifests.areRegressions()) {
        Query.refuseAccuracies(table);
      }
      Query.metric(table).ifPresent(manifests::checkMetric);
      new Query(planned, store, table);
    }
    return new Stages(tuning, last, planned);
  }

  /** Returns the exit status. */
  int run() throws IOException {
    // A mistake anywhere in the grid shows before the first rate is tried
    manifests.postponeRates();
    Stages stages = checkedStages();
    if (manifests.tryRates()) {
      stages = checkedStages();
    }
    Stage tuning = stages.tuning();
    Stage last = stages.last();
    SweepFile planned = stages.planned();
    boolean tuned = tuning.missing().isEmpty();
    describe(tuning, last, tuned);
    long superseded = manifests.absentData().isEmpty() ? planned.supersededIn(folder) : 0;
    if (superseded > 0) {
      plan.printf(
          "note: another build of Garrison finished runs that this sweep does not reuse (%d); they stay available as the sweep %s%n",
          superseded, earlierFolder());
    }
    if (SweepOptions.PLAN.isGiven(arguments) || stop.isAsked()) {
      return stop.isAsked() ? Program.INTERRUPTED : 0;
    }
    if (superseded > 0) {
      store.alone(() -> keepEarlier(planned));
    }
    try (Closer resources = Closer.create()) {
      if (SweepOptions.SERVE.isGiven(arguments)) {
        PageServer server =
            new PageServer(
                SweepOptions.SERVE.get(arguments),
                folder.getParent(),
                folder,
                this::page,
                this::isServed,
                Map.of());
        resources.register(server::close);
        System.err.println("live: " + server.url());
      }
      boolean complete = make(tuning) && make(tuned ? last : finalStage(tuning));
      report(complete);
      return complete ? 0 : stop.isAsked() ? Program.INTERRUPTED : Failure.STATUS;
    }
  }

  /** Another process with the same command may have done this meanwhile. */
  private void keepEarlier(SweepFile planned) throws IOException {
    if (planned.supersededIn(folder) > 0) {
      EarlierResults.copy(MoreFiles.listFiles(folder), earlierFolder());
    }
  }

  /** Beside the store, like every sweep, so that queries and the report's links find the runs. */
  private Path earlierFolder() {
    return EarlierResults.freeFolder(folder.resolveSibling(folder.getFileName() + ".earlier"));
  }

  /** A choice is made under all attacks, whichever are asked for. */
  private List<Setting> tunedCells() {
    if (grid.candidates().isEmpty()) {
      return List.of();
    }
    Set<Setting> defences = cells.stream().map(Tuning::defence).collect(Collectors.toSet());
    return grid.cells().stream().filter(cell -> defences.contains(Tuning.defence(cell))).toList();
  }

  private Stage tuningStage() {
    Stage tuning = new Stage(manifests, store, true, grid.cells());
    List<Setting> tunedCells = tunedCells();
    for (long seed : grid.tuningSeeds()) {
      tunedCells.forEach(
          cell -> grid.candidates().forEach(candidate -> tuning.add(cell, candidate, seed)));
    }
    return tuning;
  }

  /** Seed by seed, so that an interrupted sweep has something of every cell. */
  private Stage finalStage(Stage tuning) {
    Tuning choices =
        Query.METRIC.isGiven(arguments)
            ? new Tuning(
                tuning.entries(), store, Query.reportsBestStep(arguments), Query.metric(arguments))
            : new Tuning(
                tuning.entries(),
                store,
                tables.stream().allMatch(Query::reportsBestStep),
                Query.chooser(mainQuery()));
    Stage stage = new Stage(manifests, store, false, grid.cells());
    for (long seed : seeds) {
      for (Setting cell : cells) {
        if (cell.seeds(grid.seeds()).contains(seed)) {
          stage.add(cell, grid.candidates().isEmpty() ? Setting.EMPTY : choices.choice(cell), seed);
        }
      }
    }
    return stage;
  }

  private void describe(Stage tuning, Stage last, boolean tuned) throws IOException {
    grid.notes().forEach(note -> plan.println("note: " + note));
    plan.print(
        (grid.candidates().isEmpty() ? "" : tuning.describe())
            + (tuned
                ? last.describe()
                : "then %d runs with the chosen values%n".formatted(last.entries().size())));
    List<Manifest> missing =
        Stream.concat(tuning.missing().stream(), last.missing().stream()).distinct().toList();
    if (!manifests.absentData().isEmpty()) {
      plan.printf(
          "cost: unknown until the data is downloaded; the sweep does that, and so does %s%n",
          manifests.absentData().stream()
              .map(spec -> ShellWords.join(List.of("garrison", "data", spec)))
              .collect(Collectors.joining("; ")));
    } else if (!missing.isEmpty()
        && (SweepOptions.PLAN.isGiven(arguments) || SweepOptions.ESTIMATE.isGiven(arguments))) {
      System.err.println("measuring a few steps of each kind ...");
      Cost cost = Cost.of(manifests, missing, stop);
      if (!stop.isAsked()) {
        plan.printf(
            Locale.ROOT,
            "cost: roughly %s on this machine, %.1f GB of memory for each process, %.0f MB of disk%n",
            Html.duration(cost.seconds()),
            Machine.peakMemory().orElse(Runtime.getRuntime().totalMemory()) / 1e9,
            Math.ceil(cost.disk() / 1e6));
      }
    }
    if (SweepOptions.PLAN.isGiven(arguments)) {
      plan.printf(
          "it writes report.html, index.sqlite and figures to %s, and the runs to %s%n",
          folder, folder.resolveSibling(RunStore.NAME));
    }
  }

  /** Returns whether all runs of the stage are done. */
  private boolean make(Stage stage) throws IOException {
    if (stage.entries().isEmpty()) {
      return true;
    }
    Path list = stage.order();
    ordered = sweep(Iterables.concat(ordered.entries(), stage.entries()));
    store.alone(() -> ordered.write(folder, origin));
    List<Manifest> missing = stage.missing();
    if (!missing.isEmpty()) {
      int processes = processes(missing);
      int all = stage.runs().size();
      BatchProgress progress = new BatchProgress(all, all - missing.size(), true);
      new Batch(list, progress, new Batch.Listener() {})
          .makeOn(engine, Sweep.class, processes, true, stop);
    }
    if (missing.stream().anyMatch(SweepRun::usesGpu)) {
      printDevices(stage.runs());
    }
    ListMultimap<String, Path> failed = LinkedListMultimap.create();
    for (StoredRun run : stage.runs()) {
      run.failure().ifPresent(reason -> failed.put(reason, run.folder().resolve(StoredRun.LOG)));
    }
    Multimaps.asMap(failed)
        .forEach((reason, logs) ->
            System.err.printf("error: %d failed: %s; see %s%n", logs.size(), reason, logs.get(0)));
    return stage.missing().isEmpty();
  }

  private static boolean usesGpu(Manifest run) {
    return run.settings().has("gpu") && run.settings().get("gpu").getAsBoolean();
  }

  /** The runs say what they computed on, since they may have been made on other machines. */
  private static void printDevices(Collection<StoredRun> runs) {
    runs.stream()
        .flatMap(run -> SavedRun.findIntact(run.folder()).stream())
        .flatMap(run -> RunDevice.name(run.parts().getLast().getAsJsonObject("machine")).stream())
        .distinct()
        .forEach(name -> System.err.println("device: " + name));
  }

  private int processes(List<Manifest> runs) throws IOException {
    if (SweepOptions.PROCESSES.isGiven(arguments) || !engine.isLocal()) {
      return SweepOptions.PROCESSES.find(arguments).orElse(engine.usualProcesses());
    }
    if (runs.size() == 1 || runs.stream().anyMatch(SweepRun::usesGpu)) {
      return 1;
    }
    long need = Cost.memory(manifests, runs, stop);
    int threads =
        runs.stream()
            .mapToInt(run -> run.settings().get("worker-threads").getAsInt())
            .max()
            .orElseThrow();
    return Processes.fitting(
        Runtime.getRuntime().availableProcessors() / threads,
        runs.size(),
        Machine.availableMemory(),
        need);
  }

  private void report(boolean complete) throws IOException {
    SweepReport report = report();
    store.alone(() -> {
      report.write();
      SqlIndex.write(folder, ordered);
    });
    report.runWarnings().forEach(warning -> System.err.println(warning.line()));
    if (complete) {
      tables.forEach(table -> Sweep.print(new Query(ordered, store, table), format));
    }
    System.err.printf(
        "%s%s%nreport: %s%n",
        report.progress(),
        complete ? "" : "; the same command resumes the sweep",
        folder.resolve(RunPage.FILE));
  }

  private SweepReport report() {
    return new SweepReport(folder, ordered, Query.METRIC.find(mainQuery()));
  }

  /** The sweep's figures, and its runs' pages and logs, but none of their models or records. */
  private boolean isServed(Path file) {
    return file.endsWith(RunPage.FILE)
        || file.endsWith(StoredRun.LOG)
        || file.getParent().endsWith(folder.getFileName());
  }

  private Optional<Html> page(Path place) throws IOException {
    return !ordered.entries().isEmpty() && Files.isSameFile(place, folder)
        ? Optional.of(report().live())
        : RunPage.of(place);
  }

  private SweepFile sweep(Iterable<SweepFile.Entry> entries) {
    List<String> axes = grid.axes();
    String title =
        folder.getFileName()
            + (axes.isEmpty()
                ? ""
                : ": " + axes.stream().map(Setting::shortName).collect(Collectors.joining(" × ")));
    return new SweepFile(
        (grid.title().isEmpty() ? title : grid.title())
            + (limits().isEmpty() ? "" : " (only " + String.join(", ", limits()) + ")"),
        grid.notes(),
        command,
        file.toAbsolutePath().toString(),
        axes,
        ImmutableList.copyOf(entries));
  }

  @Override
  public void close() {
    manifests.close();
  }
}
