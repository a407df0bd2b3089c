package dev.garrison.tools.leaderboard.internal;

import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.SpambaseFile;
import dev.garrison.tools.common.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The command under version 1 of the benchmark, which keeps the runs and the table of 0.7.0. */
final class VersionOne {
  private static final String LEGEND =
      "The column worst is the mean of the settings' accuracies under their worst attacks, in"
          + " percent, and sd is its standard deviation over the seeds. A row ties with the ranks"
          + " within that deviation.";

  private VersionOne() {}

  /** Ranks the user's defence, or else all bundled ones. */
  static void rank(
      LeaderboardOptions options, Optional<Entry> own, PluginRegistry registry, Batches batches)
      throws IOException {
    List<String> bundled = options.quick() ? Entry.CONTROLS : Entry.BUNDLED;
    List<Entry> entries = own.map(List::of).orElseGet(() -> Entry.bundled(bundled, registry));
    Path folder = options.folder();
    Benchmark standard = Benchmark.standard(SpambaseArrays.write(SpambaseFile.locate(), folder));
    Benchmark benchmark = options.quick() ? standard.quick() : standard;
    List<Measurement> measured = new Study(benchmark, registry, batches, folder).measure(entries);
    Results results = Results.measuredHere(options.quick() ? 0 : Benchmark.VERSION, measured);
    results.write(folder);

    List<String> notes = new ArrayList<>(List.of(LEGEND));
    List<Standing> ranking = Standing.rank(measured);
    if (options.quick()) {
      notes.add(LeaderboardOutput.QUICK_NOTE);
    } else if (own.isEmpty()) {
      notes.add("Measured by " + results.origin() + ".");
    } else {
      Results shipped = Results.shipped(Benchmark.VERSION);
      Standing row = new Standing(measured, true);
      ranking = new ArrayList<>(Standing.rank(shipped.measurements()));
      ranking.add(row);
      ranking.sort(Standing.BEST_FIRST);
      notes.add(LeaderboardTable.verdict(ranking, row));
      row.settings().forEach(setting -> notes.add(LeaderboardTable.weakness(row, setting)));
      notes.add(LeaderboardOutput.originNote(shipped));
    }
    TextTable table = LeaderboardTable.of(ranking);
    LeaderboardOutput output = new LeaderboardOutput(options, batches.warnings());
    output.print(table, notes);
    System.out.printf(
        "Each attack's accuracy is in %s, and each red team's report in %s.%n",
        folder.resolve(Results.FILE), folder.resolve(Study.RED_TEAMS));
    output.write(table, LeaderboardFigure.ofVersionOne(ranking));
  }
}
