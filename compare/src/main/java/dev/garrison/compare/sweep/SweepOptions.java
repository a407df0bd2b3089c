package dev.garrison.compare.sweep;

import com.google.common.io.MoreFiles;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.PrintWidth;
import dev.garrison.compare.sweep.grid.Where;
import dev.garrison.compare.sweep.results.Query;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.commons.cli.Options;

/** The options of {@code bin/sweep} and its further commands. */
final class SweepOptions {
  private SweepOptions() {}

  static Options run() {
    OptionSet set = shared();
    addRun(set);
    set.one(Criterion.OPTION, "NAME", "as for a query");
    return set.options();
  }

  static Options query() {
    OptionSet set = shared();
    addQuery(set);
    return set.options();
  }

  static Options batch() {
    OptionSet set = OptionSet.withHelp();
    set.one("processes", "K", "commands at once");
    Engine.addOptions(set);
    return set.options();
  }

  static Options work() {
    OptionSet set = OptionSet.withHelp();
    addWork(set);
    return set.options();
  }

  static String help(int width) {
    OptionSet set = shared();
    addRun(set);
    addQuery(set);
    addWork(set);
    return HelpText.of(
        width,
        "garrison sweep GRID.json | query GRID.json [options]",
        "Trains a grid's missing runs, then writes tables, figures and a report."
            + " docs/sweeps.md describes grids; examples/sweeps/first.json is one.\n\nOptions:",
        set.options(),
        "\nExit status: 0 done, 1 a run or the machine failed, 2 a mistake in the command or the grid, 130 interrupted. The same command resumes the sweep.");
  }

  private static OptionSet shared() {
    OptionSet set = OptionSet.withHelp();
    set.one("dir", "DIR", "folder of all sweeps and their runs; default runs/sweeps");
    set.flag("quick", "the grid's short form");
    Where.addOption(set);
    set.one("as", "FORMAT", "tables as text, csv, markdown or latex; default text");
    return set;
  }

  private static void addRun(OptionSet set) {
    set.group("Running");
    set.flag("plan", "show what would be run and its cost, and exit; downloads nothing");
    set.flag("estimate", "show the estimated cost, then run");
    set.one("seeds", "K", "only the grid's first K seeds; tuning keeps its own");
    set.one("format", "garrison|byzfl", "format of the grid file; default garrison");
    set.one(
        "processes",
        "K",
        "runs at once: here (default: as cores and memory allow), on each host (1), or in Slurm's array (20)");
    Engine.addOptions(set);
    set.one("serve", "HOST:PORT", "show the report at a local address while the sweep runs");
  }

  private static void addQuery(OptionSet set) {
    set.group("sweep query");
    Query.addOptions(set);
    set.one("figure", "KIND", "also draw a map, curves or a breakdown");
    set.one("out", "NAME", "where it goes, as .png, .svg, .pdf and .csv; default: its kind");
    PrintWidth.addOption(set);
    set.one("sql", "SELECT", "query the tables runs, settings and evaluations");
  }

  private static void addWork(OptionSet set) {
    set.group("sweep work LIST, a sweep's process");
    set.one("limit", "K", "make at most K runs");
    set.flag("end-with-stdin", "save and end when standard input ends");
  }

  /**
   * The folder of a grid's report.
   *
   * @param part whether it is about some of the cells or seeds, and so must not replace the whole
   *     one
   */
  static Path folder(Arguments arguments, Path grid, boolean part) throws IOException {
    String name =
        MoreFiles.getNameWithoutExtension(grid)
            + (arguments.has("quick") ? "-quick" : "")
            + (part ? "-part" : "");
    if (name.equals(RunStore.NAME) || name.matches("\\.*")) {
      throw new UserException(grid + ": a sweep cannot have this name; rename the file");
    }
    Path folder = root(arguments).resolve(name);
    SweepFile.checkOwner(folder, grid);
    return folder;
  }

  /** The folder of all sweeps. */
  static Path root(Arguments arguments) {
    return arguments.path("dir").orElse(Path.of("runs", "sweeps"));
  }
}
