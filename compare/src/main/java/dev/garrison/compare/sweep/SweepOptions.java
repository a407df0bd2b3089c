package dev.garrison.compare.sweep;

import com.google.common.io.MoreFiles;
import dev.garrison.compare.output.PrintWidth;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Where;
import dev.garrison.compare.sweep.results.Query;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.cli.CommandSyntax;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The options of {@code bin/sweep} and its further commands. */
final class SweepOptions {
  private static final OptionSet SHARED = new OptionSet();
  static final Option<Path> DIR =
      SHARED.path("dir", "DIR", "folder of all sweeps and their runs").orElse("runs/sweeps");
  static final Option<Boolean> QUICK = SHARED.flag("quick", "the grid's short form");
  static final Option<TextTable.Format> AS =
      SHARED
          .with(Where.OPTION)
          .one("as", "FORMAT", TextTable.Format::of, "tables as text, csv, markdown or latex")
          .orElse("text");

  private static final OptionSet RUN = new OptionSet();
  static final Option<Boolean> PLAN =
      RUN.group("Running")
          .flag("plan", "show what would be run and its cost, and exit; downloads nothing");
  static final Option<Boolean> ESTIMATE = RUN.flag("estimate", "show the estimated cost, then run");
  static final Option<Integer> SEEDS =
      RUN.integer("seeds", "K", 1, "only the grid's first K seeds; tuning keeps its own");
  static final Option<String> FORMAT =
      RUN.one("format", "garrison|byzfl", "format of the grid file").orElse("garrison");
  static final Option<Integer> PROCESSES =
      RUN.integer(
          "processes",
          "K",
          1,
          "runs at once: here (default: as cores and memory allow), on each host (1), or in Slurm's array (20)");
  static final Option<String> SERVE =
      RUN.with(Engine.OPTIONS)
          .one("serve", "HOST:PORT", "show the report at a local address while the sweep runs");

  private static final OptionSet QUERY = new OptionSet();
  static final Option<String> FIGURE =
      QUERY
          .group("sweep query")
          .with(Query.OPTIONS)
          .one("figure", "KIND", "also draw a map, curves or a breakdown");
  static final Option<List<String>> AGAINST =
      QUERY.many("against", "AXIS", "curves along these axes, like f, in place of the steps");
  static final Option<String> OUT =
      QUERY.one("out", "NAME", "where it goes, as .png, .svg, .pdf and .csv; default: its kind");
  static final Option<String> SQL =
      QUERY
          .with(PrintWidth.OPTION)
          .one("sql", "SELECT", "query the tables runs, settings and evaluations");

  private static final OptionSet WORK = new OptionSet();
  static final Option<Integer> LIMIT =
      WORK.group("sweep work LIST, a sweep's process")
          .integer("limit", "K", 1, "make at most K runs");
  static final Option<Boolean> END_WITH_STDIN =
      WORK.flag("end-with-stdin", "save and end when standard input ends");

  /** Its help covers all commands. */
  static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison sweep GRID.json | query GRID.json [options]",
          "Trains a grid's missing runs, then writes tables, figures and a report."
              + " docs/sweeps.md describes grids; examples/sweeps/first.json is one.\n\nOptions:",
          "\nExit status: 0 done, 1 a run or the machine failed, 2 a mistake in the command or the grid, 130 interrupted. The same command resumes the sweep.");

  static {
    SYNTAX.with(SHARED).with(RUN).with(QUERY).with(WORK);
  }

  private SweepOptions() {}

  /** The options of one command; that which runs a grid has no name. */
  static OptionSet of(String command) {
    OptionSet set = OptionSet.withHelp();
    return switch (command) {
      case "query" -> set.with(SHARED).with(QUERY);
      case "work" -> set.with(WORK);
      case "batch" -> set.with(PROCESSES).with(Engine.OPTIONS);
      default -> set.with(SHARED).with(RUN).with(Query.METRIC);
    };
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
            + (QUICK.isGiven(arguments) ? "-quick" : "")
            + (part ? "-part" : "");
    if (name.equals(RunStore.NAME) || name.matches("\\.*")) {
      throw new UserException(grid + ": a sweep cannot have this name; rename the file");
    }
    Path folder = DIR.get(arguments).resolve(name);
    SweepFile.checkOwner(folder, grid);
    return folder;
  }
}
