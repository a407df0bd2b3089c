package dev.garrison.tools.plot;

import dev.garrison.compare.output.PrintWidth;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import org.apache.commons.cli.Options;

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

  private PlotOptions() {}

  static Options all() {
    OptionSet all = OptionSet.withHelp();
    all.one(
            "net",
            "NET",
            "linregnet, logregnet, torchnet, mnistnet, resnet18 or resnet50;" + " default mnistnet")
        .letter("n");
    all.one("model", "SPEC", "the model that garrison signsgd --model was given");
    all.one(
        "title",
        "BOOL",
        "True for a title with the numbers of adversaries; default False;"
            + " with runs: the title; with redteams: a line below it");
    all.one("blind-inv", "N", "plot: number of blind adversaries; default 0").letter("i");
    all.one("byzantine", "N", "plot: number of Byzantine adversaries; default 0").letter("b");
    all.one(
        "blind-inv-list",
        "LIST",
        "comparison: numbers of blind adversaries, like 0,1,2;" + " default 0");
    all.one(
        "byzantine-list", "LIST", "comparison: numbers of Byzantine adversaries;" + " default 0");
    all.one("results", "DIR", "folder of the runs' folders; default runs/signsgd");
    for (String filter : RunFilter.NAMES) {
      all.one(filter, "LIST", "only runs with one of these values");
    }
    all.flag("allow-missing", "draw the figure even if runs are missing");
    all.flag("unfinished", "also draw stopped and running runs, as far as they are saved");
    all.one(
        "metrics",
        "LIST",
        "runs: what is drawn, comma-separated: acc, loss, training-loss, note:NAME; default the first three");
    all.one("xlim", "A,B", "draw steps or epochs A to B only, like 0,50");
    all.flag(
        "log",
        "losses and positive notes on a logarithmic axis; default: if the greatest is 100 times the least");
    all.one(
        "size",
        "WxH",
        "width and height in pixels, like 800x600; a PNG has twice as many each way");
    PrintWidth.addOption(all);
    all.one(
        "labels",
        "LIST",
        "runs, redteams: legend labels, comma-separated; default: for runs the settings"
            + " that differ, for red teams their folders' names");
    all.flag(
        "by-parent",
        "redteams: for folders like SETTING/DEFENCE, a row per defence and a column per setting"
            + " and attack");
    all.one(
        "out",
        "FILE",
        "where the figure goes: .png, .svg, or neither for both; with --width also .pdf; default"
            + " <results>/plots/..., with the"
            + " filters given in its name");
    return all.options();
  }

  static String help(int width) {
    return HelpText.of(width, USAGE, HEADER, all(), FOOTER);
  }
}
