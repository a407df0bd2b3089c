package dev.garrison.compare.redteam;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Average;
import dev.garrison.cluster.attack.HostileClients;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.recommendation.AttackerDataChoice;
import dev.garrison.runner.recommendation.Recommendation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The runs that a red team makes. Each has the shared options, an attack and a seed.
 *
 * @param request the user's request
 * @param attackerData empty if nobody attacks, so that the examples are divided as in a plain run
 */
record Plan(
    RedTeamRequest request,
    AttackSelection selection,
    Targets targets,
    Optional<AttackerData> attackerData,
    PluginRegistry registry) {
  private static final String NONE = RedTeamRequest.NONE;
  private static final int REHEARSAL_STEPS = 2;

  /**
   * Plans the requested attacks, or by default the clean run and every attack that may change a
   * result.
   *
   * @throws UserException if the runner's options are wrong
   */
  static Plan of(RedTeamRequest request, PluginRegistry registry, OptionalDouble maxSuccess) {
    AttackSelection selection =
        AttackSelection.of(request, registry, () -> isEndless(request, registry));
    Optional<AttackerData> given = AttackerData.in(request.attacked());
    Plan untargeted = new Plan(request, selection, Targets.NONE, given, registry);
    Optional<AttackerData> data = given.or(untargeted::chooseAttackerData);
    return new Plan(request, selection, Targets.of(untargeted, maxSuccess), data, registry);
  }

  /** Reads the data, unless nobody attacks. */
  private Optional<AttackerData> chooseAttackerData() {
    if (attacks().stream().allMatch(NONE::equals)) {
      return Optional.empty();
    }
    // Any attack will do, since only its workers and their placement count
    RunConfig attacked = config("nan");
    return Optional.of(AttackerDataChoice.choose(attacked, readQuietly(attacked), seeds()));
  }

  private static boolean isEndless(RedTeamRequest request, PluginRegistry registry) {
    return new Plan(
            request,
            new AttackSelection(List.of(NONE), Set.of(), StandardAttacks.VERSION, Map.of()),
            Targets.NONE,
            Optional.empty(),
            registry)
        .rehearsal()
        .behaviour()
        .stepWait()
        .isEndless();
  }

  /** The selected attacks that fit the data; by default, the clean run {@code none} is first. */
  ImmutableList<String> attacks() {
    return Stream.concat(
            selection.attacks().stream(), targets.chosen().families().keySet().stream())
        .distinct()
        .filter(attack -> !targets.unfit().containsKey(attack))
        .collect(ImmutableList.toImmutableList());
  }

  /** Refuses a Python program's hostile client if it would act in no run. */
  void checkHostileClient() {
    if (HostileClients.isGiven(Flags.EXPERIMENT.get(request.shared()))) {
      HostileClients.requireUse(
          registry,
          attacks().stream().flatMap(attack -> config(attack).attacks().stream()).toList(),
          "add \"client\" to attacks");
    }
  }

  /** Whether the default attacks omit {@code slow}. */
  boolean leavesOutSlow() {
    return selection.sets().contains(AttackSelection.ALL)
        && !attacks().contains(AttackSelection.SLOW);
  }

  ImmutableList<Long> seeds() {
    return LongStream.range(request.firstSeed(), request.firstSeed() + request.seeds())
        .boxed()
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * All runs, one seed after the other, so that a red team that is stopped early has tried every
   * attack.
   */
  ImmutableList<TrialKey> keys() {
    return seeds().stream()
        .flatMap(seed -> attacks().stream().map(attack -> new TrialKey(attack, seed)))
        .collect(ImmutableList.toImmutableList());
  }

  /** Reads a run's data without the remarks on them, which the preflight prints. */
  Experiment readQuietly(RunConfig config) {
    return Quietly.get(() -> Recommendation.read(registry, config));
  }

  /** A run's options. */
  OptionValues options(TrialKey key) {
    return options(key, request.steps());
  }

  /** An attack as the runner knows it. A trigger that is yet to be chosen is any of its family. */
  String runnable(String attack) {
    return targets.chosen().resolve(attack, TriggerProbe.Result.NONE);
  }

  /** The controls that the defence has. */
  List<Control> controls() {
    return hasDefence()
        ? Stream.of(Control.values()).filter(control -> control.appliesTo(this)).toList()
        : List.of();
  }

  /** A sentence on the sites that attack, since their own scores suffer under any defence. */
  Optional<String> attackingSites() {
    Optional<String> attack = attacks().stream().filter(name -> !name.equals(NONE)).findFirst();
    if (attack.isEmpty()
        || !Flags.SITE_DATA.isGiven(request.shared())
        || Flags.BYZANTINE_PLACEMENT.isGiven(request.attacked())) {
      return Optional.empty();
    }
    StringJoiner text =
        new StringJoiner(", ", "The attacking sites are ", "; --byzantine-ids chooses them.");
    for (long seed : seeds()) {
      WorkerRoles roles = config(new TrialKey(attack.get(), seed)).population();
      text.add(Joiner.on(" and ").join(roles.byzantine()) + " with seed " + seed);
    }
    return Optional.of(text.toString());
  }

  /** A sentence on which scores are those of personal models, if any are. */
  Optional<String> personalModels() {
    return Flags.PERSONAL.isGiven(request.shared())
        ? Optional.of(
            "The scores of single sites, and so of the worst site, are those of their personal models. All other scores are the joint model's.")
        : Optional.empty();
  }

  /** Whether the runs have a server's defence other than the plain average. */
  private boolean hasDefence() {
    RunConfig config = rehearsal();
    return Flags.AGGREGATOR.isGiven(request.shared())
        && !(config.aggregator().isOneOf(Average.class) && config.preAggregators().isEmpty());
  }

  private OptionValues options(TrialKey key, long steps) {
    OptionValues run =
        request
            .shared()
            .with(Flags.SEED.name(), key.seed())
            .with(Flags.MAX_STEP.name(), steps)
            .with(HostFlags.CHECKPOINT_DIR.name(), "-")
            .with(HostFlags.NO_PROGRESS.name(), ImmutableList.of());
    if (key.attack().equals(NONE)) {
      // The workers that attack in the other runs have the same copies here, and are honest
      return attackerData.equals(Optional.of(AttackerData.COPIED)) ? run.with(attackers()) : run;
    }
    String attack = StandardAttacks.timed(registry, runnable(key.attack()), () -> steps);
    return run.with(attackers())
        .with(Flags.ATTACK.name(), StandardAttacks.strongest(registry, attack));
  }

  /** The options that say who attacks, and with which examples. */
  private OptionValues attackers() {
    return attackerData
        .map(data -> request.attacked().with(Flags.ATTACKER_DATA.name(), data.word()))
        .orElse(request.attacked());
  }

  /**
   * One run's configuration.
   *
   * @throws UserException if the options are wrong
   */
  RunConfig config(TrialKey key) {
    return RunConfig.of(options(key));
  }

  /** That of an attack's run with the first seed. */
  RunConfig config(String attack) {
    return config(new TrialKey(attack, request.firstSeed()));
  }

  /** The first run, shortened to a few steps. */
  RunConfig rehearsal() {
    return RunConfig.of(options(keys().get(0), REHEARSAL_STEPS));
  }
}
