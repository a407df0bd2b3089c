package dev.garrison.runner.config;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Circumstance;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.stored.ServerRate;
import java.util.Map;
import java.util.Optional;

/** Builds a run's configuration from its options, and refuses wrong ones. */
final class RunConfigReader {
  private static final int EVALUATIONS = 20;
  private static final int SUMMARIES = 500;

  private RunConfigReader() {}

  static RunConfig read(OptionValues given, Map<String, String> environment) {
    RunConfig config = assemble(given, environment);
    WithoutEffect.refuse(config);
    return config;
  }

  /** Does not look for options without effect. */
  static RunConfig assemble(OptionValues all, Map<String, String> environment) {
    Abilities trainer = Abilities.ofTrainer(all);
    OptionValues provisional = provisional(all);
    OptionValues given = all.without(trainer.idleArguments(all)).with(provisional);
    trainer.check(given);
    long steps = maxSteps(given);
    Flags.all().forEach(option -> option.checkCompany(given));
    Optional<PeerConfig> peers = PeerConfig.read(given, environment);
    OptionValues options =
        peers.isPresent() && !Flags.NB_WORKERS.isGiven(given)
            ? given.with(Flags.NB_WORKERS.name(), "" + peers.get().nodes().size())
            : given;
    HostFlags.CHECK_DATA.refuseIfGiven(options, "trains nothing, so it is no run; leave it out");
    Optional<ClusterConfig> cluster = Topology.read(options, environment);
    boolean remote = cluster.isPresent() || HostFlags.SITES.isGiven(options);
    PluginSpec aggregator = aggregator(options, trainer);
    PluginSpec experiment = experiment(options);
    ReproducibilityOptions numerics = ReproducibilityOptions.read(options);
    WorkerRoles population = population(options, numerics.seed());
    if (peers.isPresent() && peers.get().nodes().size() != population.workers()) {
      throw Flags.NB_WORKERS.refusal(
          "--peers has %d nodes; leave this out".formatted(peers.get().nodes().size()));
    }
    Optional<Arrivals> arrivals =
        trainer.declares(Feature.BUFFERING)
            ? Optional.of(Arrivals.read(options, population, remote))
            : Optional.empty();
    Rounds rounds =
        Rounds.read(options, population.workers(), population.declared(), length(options), remote);
    RunConfig config =
        new RunConfig(
            experiment,
            aggregator,
            options.all(Flags.PRE_AGGREGATORS.name()).stream()
                .map(text ->
                    OptionValues.spec(Flags.PRE_AGGREGATORS.name(), text, ImmutableList.of()))
                .collect(ImmutableList.toImmutableList()),
            Flags.OPTIMIZER.get(options),
            ServerRate.of(options),
            Flags.CODEC.get(options),
            attack(options, population),
            localAttack(options, population),
            idleAttacks(options, population),
            Flags.MEASURE_ATTACK.find(options),
            population,
            DataOptions.read(options, experiment, numerics.seed()),
            Momentum.read(options),
            Balancing.read(options),
            Flags.PRIVACY.find(options),
            Selection.read(options),
            arrivals
                .map(some -> rounds.ofWindow(some.buffer(), population.declared()))
                .orElse(rounds),
            numerics,
            steps,
            EpochOptions.read(options),
            cadence(
                options,
                Flags.EVALUATION_DELTA,
                Flags.EVALUATION_PERIOD,
                evaluations(trainer, population)),
            new Cadence(checkpointDelta(options), Flags.CHECKPOINT_PERIOD.get(options)),
            cadence(options, Flags.SUMMARY_DELTA, Flags.SUMMARY_PERIOD, SUMMARIES),
            Resuming.read(options),
            Outputs.read(
                options,
                experiment.name(),
                (trainer.declares(Feature.SERVER_RULE) ? aggregator : Flags.TRAINER.get(options))
                    .name()),
            Flags.ASSIGNMENT.get(options),
            placement(options),
            AuditOptions.read(options),
            Flags.STATE_AGGREGATOR.get(options),
            Flags.TRAINER.get(options),
            trainer,
            transport(options, cluster.isPresent() || peers.isPresent()),
            cluster,
            peers,
            SitesConfig.read(options),
            arrivals,
            RuntimeOptions.read(
                options,
                remote,
                RunConfig.hasRemoteOwners(
                    HostFlags.SITES.isGiven(options), cluster.isPresent(), experiment)),
            // With the idle arguments, so that the run can warn of them
            all.with(options.without(provisional.given())));
    Circumstance.checkAll(options, experiment, cluster.isPresent());
    AttackerData.check(config);
    return config;
  }

  /** A control names the attackers only for the sake of their data, and nobody attacks. */
  private static WorkerRoles population(OptionValues options, Seed seed) {
    WorkerRoles roles = WorkerRoles.read(options, seed);
    boolean isControl = Flags.ATTACKER_DATA.isGiven(options) && !Flags.ATTACK.isGiven(options);
    return isControl
        ? new WorkerRoles(
            roles.workers(),
            roles.declared(),
            ImmutableSortedSet.of(),
            roles.local(),
            roles.trusted())
        : roles;
  }

  /**
   * The recommendation needs the plugins and the data, which may be on another machine. Until the
   * training makes it, these values stand in for the required options, so that the others can be
   * checked.
   */
  private static OptionValues provisional(OptionValues given) {
    if (!DefenceSpec.isLeftOpen(given) || RunConfig.isEnsemble(given)) {
      return OptionValues.none();
    }
    OptionValues values =
        DefenceSpec.RECOMMENDED_CHAIN.options().with(Flags.LEARNING_RATE.name(), "fixed");
    return (Flags.LOCAL_STEPS.isGiven(given)
            ? values.with(Flags.LOCAL_LEARNING_RATE.name(), "fixed")
            : values)
        .without(given.given());
  }

  /** Evaluating an ensemble takes a pass for each of its models. */
  private static int evaluations(Abilities trainer, WorkerRoles population) {
    return trainer.declares(Feature.ENSEMBLE)
        ? Math.max(1, EVALUATIONS / population.workers())
        : EVALUATIONS;
  }

  private static Placement placement(OptionValues options) {
    Placement placement =
        Placement.valueOf(Ascii.toUpperCase(Flags.BYZANTINE_PLACEMENT.get(options)));
    if (placement == Placement.WORST && !Flags.ASSIGNMENT.isGiven(options)) {
      throw Flags.BYZANTINE_PLACEMENT.refusal("worst goes with --assignment NAME");
    }
    return placement;
  }

  /** The total number of steps, or 0 if the options do not tell. */
  private static long length(OptionValues options) {
    if (Flags.MAX_EPOCH.isGiven(options)) {
      return 0;
    }
    long total = Resuming.read(options).untilStep();
    return total > 0 ? total : maxSteps(options);
  }

  static PluginSpec experiment(OptionValues options) {
    PluginSpec spec = SiteOptions.experiment(options, Flags.EXPERIMENT.get(options));
    // Named tensors have no batches, but their private gradients have a divisor
    boolean divisor = spec.name().equals(Tensors.NAME) && Flags.PRIVACY.isGiven(options);
    // They override the experiment's own arguments, which may come from a file
    for (String option : Flags.SHORTHANDS) {
      if (options.has(option) && !(divisor && option.equals(Flags.BATCH_SIZE.name()))) {
        spec = spec.set(option, options.text(option).orElse(""));
      }
    }
    return IsolatedReading.choose(PartitionOptions.apply(options, spec), options);
  }

  private static PluginSpec transport(OptionValues options, boolean network) {
    PluginSpec spec = HostFlags.TRANSPORT.get(options);
    String usual =
        HostFlags.MPI.isGiven(options)
            ? "mpi"
            : network
                ? "grpc"
                : SiteOptions.transport(options, experiment(options)).orElse(spec.name());
    return HostFlags.TRANSPORT.isGiven(options) ? spec : new PluginSpec(usual, spec.args());
  }

  static PluginSpec aggregator(OptionValues options, Abilities trainer) {
    return trainer.declares(Feature.SERVER_RULE)
        ? Flags.AGGREGATOR.required(
            options,
            "name a rule of --list aggregators, or say how many workers may lie, like --f 1, for the recommended defence")
        : Flags.AGGREGATOR.find(options).orElse(PluginSpec.of("average"));
  }

  private static Optional<PluginSpec> attack(OptionValues options, WorkerRoles population) {
    if (!population.byzantine().isEmpty()) {
      Flags.ATTACK.required(options, "say what the --nb-real-byz-workers do; see --list attacks");
    } else if (Flags.ATTACK.isGiven(options)) {
      Flags.NB_REAL_BYZ_WORKERS.required(
          options, "say how many workers run --attack; 0 for a run without");
    }
    return population.byzantine().isEmpty() ? Optional.empty() : Flags.ATTACK.find(options);
  }

  private static Optional<PluginSpec> localAttack(OptionValues options, WorkerRoles population) {
    if (!population.local().isEmpty()) {
      Flags.LOCAL_ATTACK.required(
          options, "say what the --nb-local-byz-workers do; see --list attacks");
    } else if (Flags.LOCAL_ATTACK.isGiven(options)) {
      Flags.NB_LOCAL_BYZ_WORKERS.required(options, "say in how many workers --local-attack runs");
    }
    return population.local().isEmpty() ? Optional.empty() : Flags.LOCAL_ATTACK.find(options);
  }

  private static ImmutableMap<String, PluginSpec> idleAttacks(
      OptionValues options, WorkerRoles population) {
    ImmutableMap.Builder<String, PluginSpec> idle = ImmutableMap.builder();
    if (population.byzantine().isEmpty()) {
      Flags.ATTACK.find(options).ifPresent(spec -> idle.put(Flags.ATTACK.name(), spec));
    }
    if (population.local().isEmpty()) {
      Flags.LOCAL_ATTACK.find(options).ifPresent(spec -> idle.put(Flags.LOCAL_ATTACK.name(), spec));
    }
    return idle.buildOrThrow();
  }

  static long maxSteps(OptionValues options) {
    if (Flags.MAX_STEP.isGiven(options) && Flags.MAX_STEPS.isGiven(options)) {
      throw new UserException("--max-step, --max-steps: the same option twice; give one");
    }
    return (Flags.MAX_STEPS.isGiven(options) ? Flags.MAX_STEPS : Flags.MAX_STEP).get(options);
  }

  /**
   * @param perRun times per run if neither option is given
   */
  private static Cadence cadence(
      OptionValues options, RunOption<Long> steps, RunOption<Double> seconds, int perRun) {

    if (!steps.isGiven(options) && !seconds.isGiven(options)) {
      return Cadence.perRun(perRun);
    }
    long delta = steps.get(options);
    return delta < 0 && !seconds.isGiven(options)
        ? Cadence.ENDS
        : new Cadence(delta, seconds.get(options));
  }

  /**
   * Sites pay again for the steps that a crash undoes, so those are kept to about 1% of the run.
   */
  private static long checkpointDelta(OptionValues options) {
    if (!Flags.PRIVACY.isGiven(options)
        || !HostFlags.SITES.isGiven(options)
        || Flags.CHECKPOINT_DELTA.isGiven(options)
        || Flags.CHECKPOINT_PERIOD.isGiven(options)) {
      return Flags.CHECKPOINT_DELTA.get(options);
    }
    long steps = Flags.givenSteps(options);
    return Math.max(1, (steps > 0 ? steps : 1000) / 100);
  }
}
