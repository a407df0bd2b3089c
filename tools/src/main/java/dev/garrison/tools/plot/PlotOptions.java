package dev.garrison.tools.plot;

import dev.garrison.compare.output.PrintWidth;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.tools.signsgd.StudyArguments;
import java.awt.Dimension;
import java.nio.file.Path;
import java.util.List;
import org.jfree.data.Range;

/** The options of {@code bin/plot}. */
final class PlotOptions {
  private static final String USAGE =
      "garrison plot [runs] DIR... [--metrics LIST] [--labels LIST] [--out FILE]\n"
          + "       garrison plot redteams DIR... [--labels LIST] [--out FILE]\n"
          + "       garrison plot NPROCS DATASET OPTIMIZERS METRICS plot [-i N] [-b N]\n"
          + "       garrison plot NPROCS DATASET OPTIMIZERS METRICS comparison"
          + " [--blind-inv-list LIST | --byzantine-list LIST]";
  private static final String HEADER =
      "runs: draws the curves of run folders in one figure.\n"
          + "redteams: draws red teams' reports, a column per defence and a row per attack.\n"
          + "The last two forms draw the results of garrison signsgd, a row per metric and a column"
          + " per optimizer. plot shows training and test of one setting; comparison shows the test"
          + " for several numbers of adversaries of one kind. OPTIMIZERS and METRICS are"
          + " comma-separated, like distsgd,signsgd,signum and acc,loss.\n\nOptions:";
  private static final String FOOTER =
      "\nWhere runs differ by their seed alone, the mean of all seeds is drawn, and their range as a"
          + " band. Options may also begin with one hyphen, like -net. Exit status:"
          + " 0 done, 1 the machine failed, 2 a mistake in the command, also a run that is missing.";

  // Allows any number of folders; the other forms check their number of words themselves
  static final CommandSyntax SYNTAX = new CommandSyntax(USAGE, HEADER, FOOTER, "DIR...");
  static final Option<String> MODEL =
      SYNTAX
          .with(StudyArguments.NET)
          .one("model", "SPEC", "the model that garrison signsgd --model was given");
  static final Option<String> TITLE =
      SYNTAX.one(
          "title",
          "BOOL",
          "True for a title with the numbers of adversaries; default False;"
              + " with runs: the title; with redteams: a line below it");
  static final Option<String> BLIND_INV =
      SYNTAX.one("blind-inv", "N", "plot: number of blind adversaries").letter("i").orElse(0);
  static final Option<String> BYZANTINE =
      SYNTAX.one("byzantine", "N", "plot: number of Byzantine adversaries").letter("b").orElse(0);
  static final Option<String> BLIND_INV_LIST =
      SYNTAX
          .one("blind-inv-list", "LIST", "comparison: numbers of blind adversaries, like 0,1,2")
          .orElse(0);
  static final Option<String> BYZANTINE_LIST =
      SYNTAX
          .one("byzantine-list", "LIST", "comparison: numbers of Byzantine adversaries")
          .orElse(0);
  static final Option<Boolean> ALLOW_MISSING =
      SYNTAX
          .with(StudyArguments.RESULTS)
          .with(RunFilter.OPTIONS.toArray(Option<?>[]::new))
          .flag("allow-missing", "draw the figure even if runs are missing");
  static final Option<Boolean> UNFINISHED =
      SYNTAX.flag("unfinished", "also draw stopped and running runs, as far as they are saved");
  static final Option<String> METRICS =
      SYNTAX
          .one(
              "metrics",
              "LIST",
              "runs: what is drawn, comma-separated: acc, loss, training-loss, note:NAME, or a score of the file eval like attack-success; default the first three")
          .orElse("acc,loss,training-loss");
  static final Option<Range> XLIM =
      SYNTAX.parsed("xlim", "A,B", View::limits, "draw steps or epochs A to B only, like 0,50");
  static final Option<Boolean> LOG =
      SYNTAX.flag(
          "log",
          "losses and positive notes on a logarithmic axis; default: if the greatest is 100 times the least");
  static final Option<Dimension> SIZE =
      SYNTAX.parsed(
          "size",
          "WxH",
          View::size,
          "width and height in pixels, like 800x600; a PNG has twice as many each way");
  static final Option<List<String>> LABELS =
      SYNTAX
          .with(PrintWidth.OPTION)
          .parsed(
              "labels",
              "LIST",
              PlotRequest::list,
              "runs, redteams: legend labels, comma-separated; default: for runs the settings"
                  + " that differ, for red teams their folders' names");
  static final Option<Boolean> BY_PARENT =
      SYNTAX.flag(
          "by-parent",
          "redteams: for folders like SETTING/DEFENCE, a row per defence and a column per setting"
              + " and attack");
  static final Option<Path> OUT =
      SYNTAX.path(
          "out",
          "FILE",
          "where the figure goes: .png, .svg, or neither for both; with --width also .pdf; default"
              + " <results>/plots/..., with the"
              + " filters given in its name");

  private PlotOptions() {}
}
