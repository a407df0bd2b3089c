package dev.garrison.compare.advise;

import com.google.common.collect.ObjectArrays;
import com.google.common.collect.Sets;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.options.FullForm;
import dev.garrison.compare.options.ShortFormOptions;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.Parsers;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.commons.cli.Options;

/**
 * The command line of {@code garrison advise}.
 *
 * @param training the options of {@code garrison train} that all runs share
 * @param metric empty for the score that fits the data
 * @param budget in seconds
 * @param defences as typed; empty for the short list
 * @param maxSuccess the greatest backdoor success of a defence that may be advised
 * @param validation the share of the training examples that is held out
 */
record AdviceOptions(
    OptionValues training,
    Optional<Criterion> metric,
    double budget,
    List<String> defences,
    Optional<PluginSpec> backdoor,
    OptionalDouble maxSuccess,
    double validation,
    long firstSeed,
    int seeds,
    OptionalInt processes,
    boolean progress) {
  private static final int STEPS = 300;
  static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison advise --dataset SPEC --nb-workers N --f F [options]",
          "Tries a short list of defences against the standard attacks on your data, drops the losers early, and prints a ranking and the command to train with the best. With FILE --label NAME, it takes the task that garrison train chooses for that file.\n\nOptions of its own:",
          "\nThe other options are those of garrison train. --schema and --site-data can replace --dataset. Without --lr it chooses a rate, and without --max-step or --epochs a run has %d steps. Exit status: 0 done, 1 no defence met --max-attack-success or beat a constant answer, 2 a mistake or too small a budget, 130 interrupted."
              .formatted(STEPS));
  private static final Option<Duration> BUDGET =
      SYNTAX
          .duration("budget", "TIME", "wall time for everything: seconds, or like 5m or 2h")
          .orElse("5m");
  private static final Option<Criterion> METRIC =
      SYNTAX.one(
          "metric",
          "NAME",
          Criterion::read,
          "the score to rank by: "
              + Criterion.NAMES
              + "; default accuracy, balanced-accuracy for imbalanced classes, or rmse");
  private static final Option<List<String>> DEFENCES =
      SYNTAX.many(
          "defences",
          "CHAIN",
          "your own list, each as pre-aggregators and a rule, like 'nnm median' 'balanced caf' 'offset caf' 'weighted clipped-average'; recommended is the whole recommended defence, with its own falling rate");
  private static final Option<PluginSpec> BACKDOOR =
      SYNTAX.parsed(
          "backdoor",
          "ARGS",
          args -> OptionValues.spec("backdoor", "backdoor," + args, List.of()),
          "arguments of the attack backdoor, like 'columns:(age=99),target:yes'; default: the triggers that each clean run chooses");
  private static final Option<Double> MAX_ATTACK_SUCCESS =
      SYNTAX.one(
          "max-attack-success",
          "SHARE",
          Parsers.share(0, 1),
          "advise only a defence with at most this mean backdoor success");
  private static final Option<Double> VALIDATION =
      SYNTAX
          .one(
              "validation",
              "SHARE",
              Parsers.share(0.01, 0.5),
              "training examples that are held out for scoring")
          .orElse(0.2);
  private static final Option<Long> SEED = SYNTAX.whole("seed", "S", "the first seed").orElse(1);
  private static final Option<Integer> SEEDS =
      SYNTAX.integer("seeds", "K", 1, 100, "seeds for the finalists, if time allows").orElse(5);
  private static final Option<Integer> PROCESSES =
      SYNTAX.integer(
          "processes",
          "K",
          1,
          "parallel runs; default: one for short runs, else as many as cores and memory allow");

  static Options all() {
    return CommandLineOptions.beside(SYNTAX);
  }

  /**
   * Expands {@code FILE --label NAME} into the task that {@code garrison train} would choose. The
   * race chooses the chain and the treatment of classes, and holds out its own validation rows.
   */
  static String[] inFullForm(String... words) {
    Optional<ShortFormOptions> form = ShortFormOptions.parse(all(), SYNTAX.names(), words);
    if (form.isEmpty()) {
      return words;
    }
    OptionValues given = form.get().given();
    refuseForeign(
        given
            .without(SYNTAX.names())
            .without(Set.of(CommandLineOptions.LABEL, HostFlags.NO_PROGRESS.name())));
    if (Flags.in(Scope.LENGTH).stream().noneMatch(given::has)) {
      return inFullForm(ObjectArrays.concat(Flags.MAX_STEP + "=" + STEPS, words));
    }
    return form.get()
        .expand(
            "advise",
            Flags.names(
                Flags.PRE_AGGREGATORS,
                Flags.AGGREGATOR,
                Flags.CLASS_WEIGHTS,
                Flags.LOGIT_OFFSET,
                Flags.VALIDATION_SHARE,
                Flags.VALIDATION_DELTA,
                Flags.EARLY_STOPPING,
                Flags.KEEP_BEST));
  }

  static AdviceOptions of(Arguments given) {
    OptionValues training =
        given.without(Sets.union(SYNTAX.names(), Flags.names(HostFlags.NO_PROGRESS)));
    FullForm.requireLocalData("advise", training);
    refuseForeign(training);
    if (Flags.NB_DECL_BYZ_WORKERS.get(training) == 0) {
      throw Flags.NB_DECL_BYZ_WORKERS.refusal(
          "without liars, average is the best rule; say how many workers may lie, like --f 3");
    }
    if (Flags.in(Scope.LENGTH).stream().noneMatch(training::has)) {
      training = training.with(Flags.MAX_STEP.name(), STEPS);
    } else if (!Flags.MAX_EPOCH.isGiven(training) && RunConfig.steps(training) < 1) {
      throw UserException.expected(
          Flags.MAX_STEP.name(), "an integer >= 1", RunConfig.steps(training));
    }

    return new AdviceOptions(
        training,
        METRIC.find(given),
        BUDGET.get(given).toMillis() / 1e3,
        DEFENCES.get(given),
        BACKDOOR.find(given),
        MAX_ATTACK_SUCCESS.find(given).map(OptionalDouble::of).orElse(OptionalDouble.empty()),
        VALIDATION.get(given),
        SEED.get(given),
        SEEDS.get(given),
        PROCESSES.find(given).map(OptionalInt::of).orElse(OptionalInt.empty()),
        !HostFlags.NO_PROGRESS.isGiven(given));
  }

  private static void refuseForeign(OptionValues training) {
    Set<String> usable =
        Sets.union(
            Flags.in(Scope.RESULT, Scope.RESOLVED, Scope.LENGTH),
            Flags.names(Flags.PLUGINS, Flags.NO_PLUGIN_CHECKS, Flags.AGGREGATION_THREADS));
    Set<String> attacks =
        Flags.names(
            Flags.ATTACK,
            Flags.LOCAL_ATTACK,
            Flags.NB_REAL_BYZ_WORKERS,
            Flags.NB_LOCAL_BYZ_WORKERS,
            Flags.BYZANTINE_IDS,
            Flags.BYZANTINE_PLACEMENT,
            Flags.ATTACKER_DATA,
            Flags.LOCAL_ATTACK_IDS,
            Flags.MEASURE_ATTACK,
            Flags.AUDIT,
            Flags.EXCLUDE_AFTER);
    for (String name : training.given()) {
      if (Flags.names(Flags.AGGREGATOR, Flags.PRE_AGGREGATORS).contains(name)) {
        throw UserException.option(name, "advise chooses this; name candidates with --defences");
      } else if (attacks.contains(name)) {
        throw UserException.option(
            name,
            "advise has f workers run its own attacks; leave it out, or use garrison redteam");
      } else if (name.equals(Flags.SCHEMA.name()) && !Flags.SITE_DATA.isGiven(training)) {
        throw UserException.option(name, "advise needs the sites' examples; give --site-data");
      } else if (Flags.names(Flags.VALIDATION_SHARE, Flags.VALIDATION_DATA).contains(name)) {
        throw UserException.option(name, "advise holds examples out itself; give --validation");
      } else if (name.equals(Flags.UNTIL_STEP.name())) {
        throw UserException.option(name, "advise starts each run at step 0; give --max-step");
      } else if (!usable.contains(name)
          || Flags.names(Flags.EARLY_STOPPING, Flags.KEEP_BEST, Flags.VALIDATION_DELTA)
              .contains(name)) {
        throw UserException.option(
            name,
            "advise trains on this machine, scores final models and keeps no files; leave it out");
      }
    }
    if (!Abilities.ofTrainer(training).allows(Feature.SERVER_RULE)) {
      throw Flags.TRAINER.refusal(
          "advise compares the rules of servers; compare this trainer's with garrison sweep");
    }
  }

  static UserException tooShort(String why) {
    return BUDGET.refusal("too small: " + why + "; raise it, or take fewer steps or --defences");
  }
}
