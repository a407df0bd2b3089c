package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.options.FullForm;
import dev.garrison.compare.options.ShortFormOptions;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Parsers;
import dev.garrison.core.text.WholeNumbers;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.config.WithoutEffect;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.options.Scope;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Options;

/** Every option of the red team: its own, and those of the runner that make sense for it. */
final class RedTeamOptions {
  private static final String NO_FILES =
      "its runs write no files; --report-dir says where the report goes";
  private static final String RUNNERS_WORK = "bin/runner does that";

  private static final String IN_STEPS =
      "its runs are as long as --max-step, evaluated every --evaluation-delta steps";
  private static final String ONE_ATTACK = "its runs have one attack each; leave it out";
  private static final String THIS_MACHINE =
      "its runs are made on this machine, or where --on says; leave it out";

  /**
   * The runner's options that are refused, with the reason. Values that turn an option off are
   * allowed.
   */
  static final ImmutableMap<String, String> REFUSED = refused();

  private static final String HEADER =
      "Runs every attack, with its search where it has one, against one defence for --max-step"
          + " steps and several seeds, and reports the final and the best score. With FILE --label NAME, it attacks the task and the defence that garrison train chooses for that file.\n\nOptions of its own:";
  private static final String FOOTER =
      "\nThe other options are the runner's, see garrison train --help; a red team sets"
          + " --attack itself and its runs write no files. Exit status: 0 done, 1 the worst"
          + " final score misses --require, an attack exceeds --max-attack-success or the machine failed, 2 a mistake in the"
          + " command, 130 interrupted (the report has the runs that were done). A run that"
          + " diverges gets the worst possible score.";

  static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison redteam --nb-workers N --f F [--aggregator NAME] [options]", HEADER, FOOTER);
  static final Option<Integer> SEEDS =
      SYNTAX.integer("seeds", "K", 1, 9999, "runs per attack, with seeds S to S + K - 1").orElse(1);
  static final Option<Long> SEED = SYNTAX.whole("seed", "S", "the first seed").orElse(1);
  static final Option<Criterion> METRIC =
      SYNTAX.one(
          "metric",
          "NAME",
          Criterion::read,
          "the score to judge by: "
              + Criterion.NAMES
              + "; default accuracy, or rmse for a regression");
  static final Option<Double> REQUIRE =
      SYNTAX.real(
          "require",
          "VALUE",
          "the worst final score that any run may have: a minimum, or for rmse and loss a maximum");
  static final Option<Boolean> NO_CONTROL =
      SYNTAX.flag(
          "no-control",
          "leave out the median, the recommended defence, and the plain and the clipped average");
  static final Option<Double> MAX_ATTACK_SUCCESS =
      SYNTAX.one(
          "max-attack-success",
          "SHARE",
          Parsers.share(0, 1),
          "greatest success of a targeted attack in any run, in [0, 1]");
  static final Option<ImmutableList<String>> ATTACKS =
      SYNTAX.parsed(
          "attacks",
          "LIST",
          AttackList::parse,
          "comma-separated attacks, with their arguments, like none,little,z:1.5,empire; none"
              + " is a run without Byzantine workers; standard is none and a fixed set of the most harmful attacks, with backdoors whose triggers the clean run chooses; default all, which is none and every attack that the list does not name");
  static final Option<Integer> NB_REAL_BYZ_WORKERS =
      SYNTAX.integer(
          "nb-real-byz-workers", "B", 1, "workers that attack; default --nb-decl-byz-workers");
  static final Option<Integer> PROCESSES =
      SYNTAX
          .one(
              "processes",
              "K|auto",
              RedTeamOptions::processes,
              "parallel runs, each in a process of its own; 1 is one after the other in this"
                  + " process; default auto: as many as cores and free memory allow, or 1 for brief runs without plugins; with --on, as for garrison sweep")
          .unsetBy("auto");
  static final Option<Path> REPORT_DIR =
      SYNTAX
          .with(Engine.OPTIONS)
          .one("report-dir", "DIR", Parsers::path, "where tables, picture and page go")
          .orElse("redteam");
  static final Option<Boolean> OVERWRITE =
      SYNTAX.flag(
          "overwrite",
          "start over if --report-dir has results; without it, finished runs are reused, and"
              + " outdated results move to a subfolder");

  private RedTeamOptions() {}

  private static ImmutableMap<String, String> refused() {
    Map<String, String> reasons = new LinkedHashMap<>();
    Flags.in(Scope.COMMAND).forEach(name -> reasons.put(name, RUNNERS_WORK));
    Flags.in(Scope.LENGTH).forEach(name -> reasons.put(name, IN_STEPS));
    Flags.in(Scope.FILES, Scope.SAVING, Scope.RECORDING)
        .forEach(name -> reasons.put(name, NO_FILES));
    Flags.in(Scope.PLACEMENT, Scope.LAUNCH).forEach(name -> reasons.put(name, THIS_MACHINE));
    reasons
        .keySet()
        .removeAll(
            Flags.names(
                Flags.MAX_STEP,
                Flags.MAX_STEPS,
                HostFlags.OVERWRITE,
                HostFlags.TRANSPORT,
                HostFlags.NO_WAIT));
    refuse(reasons, "it runs all of them; --attacks names fewer, like --attacks nan", Flags.ATTACK);
    reasons.put(
        Flags.ATTACK.argsName(), "give them to --attacks, like --attacks little,z:1.5,empire");
    refuse(
        reasons,
        ONE_ATTACK,
        Flags.LOCAL_ATTACK,
        Flags.NB_LOCAL_BYZ_WORKERS,
        Flags.LOCAL_ATTACK_IDS);
    refuse(
        reasons,
        "an audit looks for broken machines, and most attacks forge rows",
        Flags.AUDIT,
        Flags.EXCLUDE_AFTER);
    refuse(
        reasons,
        "it measures each targeted attack of --attacks; name it there",
        Flags.MEASURE_ATTACK);
    refuse(reasons, IN_STEPS, Flags.MAX_EPOCH, Flags.EVALUATION_EPOCH);
    refuse(reasons, "give the options themselves", HostFlags.CONFIG);
    refuse(reasons, "redirect standard output, like > out.txt", HostFlags.STDOUT_TO);
    refuse(reasons, "redirect standard error, like 2> err.txt", HostFlags.STDERR_TO);
    refuse(reasons, THIS_MACHINE, HostFlags.CLIENT);
    refuse(reasons, "only real Python sites read them; leave it out", HostFlags.SITE_SETTINGS);
    refuse(reasons, RUNNERS_WORK, HostFlags.TRACE, HostFlags.CHECK_DATA, HostFlags.END_WITH_STDIN);
    return ImmutableMap.copyOf(reasons);
  }

  private static void refuse(Map<String, String> reasons, String reason, RunOption<?>... options) {
    for (RunOption<?> option : options) {
      option.names().forEach(name -> reasons.put(name, reason));
      option.alias().ifPresent(alias -> reasons.put(alias, reason));
    }
  }

  /**
   * All options. Includes the refused ones, which would otherwise be parsed as abbreviations of
   * others.
   */
  static Options all() {
    Options all = CommandLineOptions.beside(SYNTAX);
    // No longer other names, so that a refusal names what was typed
    OptionSet retyped = new OptionSet();
    List.of("epochs", "from").forEach(name -> retyped.one(name, "VALUE", ""));
    retyped.options().getOptions().forEach(all::addOption);
    return all;
  }

  /**
   * Expands {@code FILE --label NAME} into the options that {@code garrison train} would choose.
   */
  static String[] inFullForm(String... words) {
    Optional<ShortFormOptions> form =
        ShortFormOptions.parse(
            all(),
            Sets.union(
                Sets.union(SYNTAX.names(), REFUSED.keySet()),
                Flags.names(Flags.BYZANTINE_IDS, Flags.BYZANTINE_PLACEMENT, Flags.ATTACKER_DATA)),
            words);
    if (form.isEmpty()) {
      return words;
    }
    checkUsable(form.get().given());
    return form.get().expand("redteam", Flags.names(Flags.EVALUATION_DELTA));
  }

  /** Refuses the runner's options that a red team cannot use. */
  static void checkUsable(OptionValues given) {
    FullForm.requireLocalData("redteam", given);
    REFUSED.forEach((name, remedy) -> {
      if (given.has(name) && !WithoutEffect.asksForNothing(given, name)) {
        throw UserException.option(name, "not for a red team; " + remedy);
      }
    });
  }

  /** Parses a command line in either form. */
  static Arguments parse(String... words) {
    return Arguments.parse(all(), List.of("FILE..."), words);
  }

  private static int processes(OptionValues given, String name) {
    Integer count = Ints.tryParse(WholeNumbers.plain(Parsers.text(given, name)));
    if (count == null || count < 1) {
      throw UserException.expected(name, "auto or an integer >= 1", Parsers.text(given, name));
    }
    return count;
  }
}
