package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.recommendation.Recommendation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The request of one red team command line.
 *
 * @param plugins jars and class folders with the user's plugins
 * @param shared options that all runs share
 * @param attacked additional options of runs under attack: the number of Byzantine workers, their
 *     ids and their data
 * @param attacks as given to the runner's {@code --attack}, {@link #NONE} for a clean run; empty
 *     for all
 * @param firstSeed the first of {@code seeds} consecutive seeds
 * @param seeds number of seeds, at least 1
 * @param steps number of steps of each run, at least 1
 * @param processes number of parallel runs, at least 1; empty for as many as the machine can run
 * @param require the value of {@code --require}; 0 if it is not given
 * @param reportDir where the report goes
 * @param overwrite whether to replace results that are already there
 * @param progress whether progress is shown
 */
public record RedTeamRequest(
    ImmutableList<Path> plugins,
    OptionValues shared,
    OptionValues attacked,
    Optional<ImmutableList<String>> attacks,
    long firstSeed,
    int seeds,
    long steps,
    OptionalInt processes,
    double require,
    Path reportDir,
    boolean overwrite,
    boolean progress) {

  /** Stands for no attack. */
  public static final String NONE = "none";

  /** Default number of evaluations during a run. */
  private static final int EVALUATIONS = 10;

  /** Options about the Byzantine workers, which a clean run does not have. */
  private static final ImmutableList<String> WHERE =
      ImmutableList.of("byzantine-ids", "byzantine-placement", "attacker-data");

  private static final ImmutableSet<String> PER_RUN =
      ImmutableSet.<String>builder()
          .addAll(WHERE)
          .add("max-step", "max-steps", "no-progress")
          .build();

  /**
   * Reads a command line.
   *
   * @return empty if it asks for help
   * @throws UserException naming the option, its value and what was expected
   */
  public static Optional<RedTeamRequest> parse(String... words) {

    Arguments arguments = Arguments.parse(RedTeamOptions.all(), RedTeamOptions.inFullForm(words));
    if (OptionSet.HELP.isGiven(arguments)) {
      return Optional.empty();
    }
    RedTeamOptions.checkUsable(arguments);
    RunConfig.requireAggregator(arguments);
    Optional<ImmutableList<String>> attacks = RedTeamOptions.ATTACKS.find(arguments);
    long steps = RunConfig.steps(arguments);
    if (steps < 1) {
      throw Flags.MAX_STEP.refusal(
          "the runs of a red team must end; expected an integer >= 1, got " + steps);
    }
    int seeds = RedTeamOptions.SEEDS.get(arguments);
    Path reportDir = RedTeamOptions.REPORT_DIR.get(arguments);
    OutputPlace.checkFolder("report-dir", reportDir);
    CommandInputs.ofRun(arguments)
        .checkFolder(
            "report-dir",
            reportDir,
            entry -> Report.files(reportDir).contains(entry) || entry.endsWith(KeptRuns.FOLDER));
    return Optional.of(
        new RedTeamRequest(
            RunConfig.plugins(arguments),
            shared(arguments, steps),
            attacked(arguments, attacks),
            attacks,
            firstSeed(arguments, seeds),
            seeds,
            steps,
            RedTeamOptions.PROCESSES
                .find(arguments)
                .map(OptionalInt::of)
                .orElse(OptionalInt.empty()),
            Judging.of(arguments).require().orElse(0),
            reportDir,
            RedTeamOptions.OVERWRITE.isGiven(arguments),
            !HostFlags.NO_PROGRESS.isGiven(arguments)));
  }

  /**
   * All runs, and the controls too, share one recommendation if the request names no rule or no
   * rate.
   */
  RedTeamRequest withDefence(PluginRegistry registry, RunWarnings warnings) {
    if (!Recommendation.isNeeded(shared)) {
      return this;
    }
    Recommendation recommended =
        Recommendation.of(
            registry,
            shared
                .with(Flags.MAX_STEP.name(), steps)
                .with(Flags.SEED.name(), firstSeed)
                .with(HostFlags.CHECKPOINT_DIR.name(), "-"));
    recommended.lines().forEach(System.out::println);
    recommended.warnings().stream()
        .map(text -> new RunWarnings.Warning(text, ""))
        .filter(warnings::add)
        .forEach(warning -> System.err.println(warning.line()));
    return new RedTeamRequest(
        plugins,
        recommended.addTo(shared),
        attacked,
        attacks,
        firstSeed,
        seeds,
        steps,
        processes,
        require,
        reportDir,
        overwrite,
        progress);
  }

  private static OptionValues shared(Arguments arguments, long steps) {
    OptionValues shared =
        arguments.without(
            Sets.union(
                Sets.union(RedTeamOptions.SYNTAX.names(), RedTeamOptions.REFUSED.keySet()),
                PER_RUN));
    // Evaluate by steps, not by time: the best accuracy must not depend on the machine's load.
    // A negative number of steps alone means the first and the last model, as in a single run.
    boolean onlyEnds =
        Flags.EVALUATION_DELTA.find(arguments).filter(delta -> delta < 0).isPresent();
    return onlyEnds || Flags.EVALUATION_PERIOD.isGiven(arguments)
        ? shared
        : shared
            .with(Flags.EVALUATION_PERIOD.name(), -1)
            .with(
                Flags.EVALUATION_DELTA.name(),
                arguments.text("evaluation-delta").orElse("" + Math.max(1, steps / EVALUATIONS)));
  }

  private static OptionValues attacked(
      Arguments arguments, Optional<ImmutableList<String>> attacks) {
    int declared = Flags.NB_DECL_BYZ_WORKERS.get(arguments);
    boolean clean = attacks.isPresent() && attacks.get().stream().allMatch(NONE::equals);
    if (declared == 0 && !RedTeamOptions.NB_REAL_BYZ_WORKERS.isGiven(arguments) && !clean) {
      throw Flags.NB_DECL_BYZ_WORKERS.refusal(
          "expected an integer >= 1, got "
              + arguments.text("nb-decl-byz-workers").orElse("nothing")
              + "; without Byzantine workers nobody attacks");
    }
    for (String option : Iterables.concat(List.of("nb-real-byz-workers"), WHERE)) {
      if (clean && arguments.has(option) && !Flags.ATTACKER_DATA.isGiven(arguments)) {
        System.err.printf("warn: --%s: ignored; nobody attacks with --attacks none%n", option);
      }
    }
    int real = RedTeamOptions.NB_REAL_BYZ_WORKERS.find(arguments).orElse(Math.max(1, declared));
    OptionValues attacked = OptionValues.none().with(Flags.NB_REAL_BYZ_WORKERS.name(), real);
    for (String option : WHERE) {
      if (arguments.has(option)) {
        attacked = attacked.with(option, arguments.text(option).orElse(""));
      }
    }
    return attacked;
  }

  private static long firstSeed(Arguments arguments, int seeds) {
    long first = RedTeamOptions.SEED.get(arguments);
    if (first > Long.MAX_VALUE - seeds) {
      throw Flags.SEED.refusal("too large for " + seeds + " seeds in a row, got " + first);
    }
    return first;
  }
}
