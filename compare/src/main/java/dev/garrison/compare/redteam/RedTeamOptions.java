package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.options.FullForm;
import dev.garrison.compare.options.Shares;
import dev.garrison.compare.options.ShortFormOptions;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.config.WithoutEffect;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.options.Scope;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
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
    Options all = CommandLineOptions.withLabel();
    // The red team's options replace the runner's of the same name: --seed has another default.
    own().getOptions().forEach(all::addOption);
    // No longer other names, so that a refusal names what was typed
    List.of("epochs", "from")
        .forEach(
            name -> all.addOption(Option.builder().longOpt(name).hasArg().argName("VALUE").get()));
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
                Sets.union(ownNames(), REFUSED.keySet()),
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
    REFUSED.forEach(
        (name, remedy) -> {
          if (given.has(name) && !WithoutEffect.asksForNothing(given, name)) {
            throw UserException.option(name, "not for a red team; " + remedy);
          }
        });
  }

  /** Where a command line has its runs made. */
  static Engine engine(String... words) {
    return Engine.of(parse(words));
  }

  /** The greatest success of a targeted attack that a command line allows. */
  static OptionalDouble maxSuccess(String... words) {
    return Shares.read(parse(words), Targets.LIMIT, 0, 1);
  }

  static Judging judging(String... words) {
    return Judging.of(parse(words));
  }

  static TypedOptions typed(String... words) {
    return TypedOptions.of(parse(words));
  }

  /** Parses a command line in either form. */
  private static Arguments parse(String... words) {
    return Arguments.parse(all(), Collections.nCopies(words.length, "FILE"), words);
  }

  static ImmutableSet<String> ownNames() {
    return own().getOptions().stream()
        .map(Option::getLongOpt)
        .collect(ImmutableSet.toImmutableSet());
  }

  static String help(int width) {
    return HelpText.of(
        width,
        "garrison redteam --nb-workers N --f F [--aggregator NAME] [options]",
        HEADER,
        OptionSet.withHelp().options().addOptions(own()),
        FOOTER);
  }

  private static Options own() {
    OptionSet own = new OptionSet();
    own.one("seeds", "K", "runs per attack, with seeds S to S + K - 1; default 1");
    own.one("seed", "S", "the first seed; default 1");
    own.one(
        Criterion.OPTION,
        "NAME",
        "the score to judge by: "
            + Criterion.NAMES
            + "; default accuracy, or rmse for a regression");
    own.one(
        "require",
        "VALUE",
        "the worst final score that any run may have: a minimum, or for rmse and loss a maximum");
    own.flag(Judging.NO_CONTROL, "leave out the runs of the plain and the clipped average");
    own.one(Targets.LIMIT, "SHARE", "greatest success of a targeted attack in any run, in [0, 1]");
    own.one(
        "attacks",
        "LIST",
        "comma-separated attacks, with their arguments, like none,little,z:1.5,empire; none"
            + " is a run without Byzantine workers; standard is none and a fixed set of the most harmful attacks, with backdoors whose triggers the clean run chooses; default all, which is none and every attack that the list does not name");
    own.one("nb-real-byz-workers", "B", "workers that attack; default --nb-decl-byz-workers");
    own.one(
        "processes",
        "K|auto",
        "parallel runs, each in a process of its own; 1 is one after the other in this"
            + " process; default auto: as many as cores and free memory allow, or 1 for brief runs without plugins; with --on, as for garrison sweep");
    Engine.addOptions(own);
    own.one("report-dir", "DIR", "where tables, picture and page go; default redteam");
    own.flag(
        "overwrite",
        "start over if --report-dir has results; without it, finished runs are reused, and"
            + " another red team's results are left alone");
    return own.options();
  }
}
