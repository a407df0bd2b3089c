package dev.garrison.tools.redteam;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.tools.sweep.store.Engine;
import java.util.List;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** Every option of the red team: its own, and those of the runner that make sense for it. */
final class RedTeamOptions {
  private static final String NO_FILES =
      "its runs write no files; --report-dir says where the report goes";
  private static final String RUNNERS_WORK = "bin/runner does that";

  private static final String IN_STEPS =
      "its runs are as long as --max-step, evaluated every --evaluation-delta steps";
  private static final String ONE_ATTACK = "its runs have one attack each; leave it out";
  private static final String THIS_MACHINE = "its runs are made on this machine; leave it out";

  /**
   * The runner's options that are refused, with the reason. Values that turn an option off are
   * allowed.
   */
  static final ImmutableMap<String, String> REFUSED =
      ImmutableMap.<String, String>builder()
          .put("config", "give the options themselves")
          .put("attack", "it runs all of them; --attacks names fewer, like --attacks nan")
          .put("attack-args", "give them to --attacks, like --attacks little,z:1.5,empire")
          .put("local-attack", ONE_ATTACK)
          .put("local-attack-args", ONE_ATTACK)
          .put("nb-local-byz-workers", ONE_ATTACK)
          .put("local-attack-ids", ONE_ATTACK)
          .put("audit", "an audit looks for broken machines, and most attacks forge rows")
          .put("exclude-after", "it goes with --audit")
          .put("max-epoch", IN_STEPS)
          .put("epochs", IN_STEPS)
          .put("from", "give the options themselves")
          .put("evaluation-epoch", IN_STEPS)
          .put("until-step", IN_STEPS)
          .put("resume-with-changes", NO_FILES)
          .put("checkpoint-dir", NO_FILES)
          .put("summary-dir", NO_FILES)
          .put("evaluation-file", NO_FILES)
          .put("predictions", NO_FILES)
          .put("record-proposals", NO_FILES)
          .put("record-limit", NO_FILES)
          .put("export-dir", NO_FILES)
          .put("checkpoint-delta", NO_FILES)
          .put("checkpoint-period", NO_FILES)
          .put("checkpoint-keep", NO_FILES)
          .put("summary-delta", NO_FILES)
          .put("summary-period", NO_FILES)
          .put("attach", RUNNERS_WORK)
          .put("stop-run", RUNNERS_WORK)
          .put("end-with-stdin", "it ends by SIGINT, SIGTERM or SIGHUP")
          .put("stdout-to", "redirect standard output, like > out.txt")
          .put("stderr-to", "redirect standard error, like 2> err.txt")
          .put("server", THIS_MACHINE)
          .put("client", THIS_MACHINE)
          .put("ps-job-name", THIS_MACHINE)
          .put("wk-job-name", THIS_MACHINE)
          .put("ev-job-name", THIS_MACHINE)
          .put("credentials", THIS_MACHINE)
          .put("insecure", THIS_MACHINE)
          .put("resync", THIS_MACHINE)
          .put("address-book", THIS_MACHINE)
          .put("MPI", THIS_MACHINE)
          .put("peers", THIS_MACHINE)
          .put("node", THIS_MACHINE)
          .put("swap-timeout", THIS_MACHINE)
          .put("udp", THIS_MACHINE)
          .put("udp-rate", THIS_MACHINE)
          .put("udp-fill", THIS_MACHINE)
          .put("trace", "bin/runner traces one run")
          .put("version", RUNNERS_WORK)
          .put("list", RUNNERS_WORK)
          .put("describe", RUNNERS_WORK)
          .put("describe-assignment", RUNNERS_WORK)
          .put("check-data", RUNNERS_WORK)
          .build();

  private static final String HEADER =
      "Runs every attack, with its search where it has one, against one defence for --max-step"
          + " steps and several seeds, and reports final and best accuracy.\n\nOptions of its own:";
  private static final String FOOTER =
      "\nThe other options are the runner's, see garrison train --help; a red team sets"
          + " --attack itself and its runs write no files. Exit status: 0 done, 1 the worst"
          + " final accuracy is below --require or the machine failed, 2 a mistake in the"
          + " command, 130 interrupted (the report has the runs that were done). A run that"
          + " diverges counts as accuracy 0.";

  private RedTeamOptions() {}

  /**
   * All options. Includes the refused ones, which would otherwise be parsed as abbreviations of
   * others.
   */
  static Options all() {
    Options all = CommandLineOptions.all();
    // The red team's options replace the runner's of the same name: --seed has another default.
    own().getOptions().forEach(all::addOption);
    // No longer other names, so that a refusal names what was typed
    List.of("epochs", "from")
        .forEach(
            name -> all.addOption(Option.builder().longOpt(name).hasArg().argName("VALUE").get()));
    return all;
  }

  /** Where a command line has its runs made. */
  static Engine engine(String... words) {
    return Engine.of(Arguments.parse(all(), words));
  }

  static ImmutableSet<String> ownNames() {
    return own().getOptions().stream()
        .map(Option::getLongOpt)
        .collect(ImmutableSet.toImmutableSet());
  }

  static String help(int width) {
    return HelpText.of(
        width,
        "garrison redteam --aggregator NAME --nb-workers N --nb-decl-byz-workers F [options]",
        HEADER,
        OptionSet.withHelp().options().addOptions(own()),
        FOOTER);
  }

  private static Options own() {
    OptionSet own = new OptionSet();
    own.one("seeds", "K", "runs per attack, with seeds S to S + K - 1; default 1");
    own.one("seed", "S", "the first seed; default 1");
    own.one("require", "ACCURACY", "minimum final accuracy of any run, in [0, 1]; default 0");
    own.one(
        "attacks",
        "LIST",
        "comma-separated attacks, with their arguments, like none,little,z:1.5,empire; none"
            + " is a run without Byzantine workers; default: none and every attack");
    own.one("nb-real-byz-workers", "B", "workers that attack; default --nb-decl-byz-workers");
    own.one(
        "processes",
        "K|auto",
        "parallel runs, each in a process of its own; 1 is one after the other in this"
            + " process; default auto: as many as cores and free memory allow; with --on, as for garrison sweep");
    Engine.addOptions(own);
    own.one("report-dir", "DIR", "where tables, picture and page go; default redteam");
    own.flag(
        "overwrite",
        "start over if --report-dir has results; without it, finished runs are reused, and"
            + " another red team's results are left alone");
    return own.options();
  }
}
