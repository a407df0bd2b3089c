package dev.garrison.runner.config;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a run's configuration from its options, and refuses wrong ones. */
final class RunConfigReader {
  private static final String WORKERS = "nb-workers";
  private static final String PLACEMENT = "byzantine-placement";
  private static final int EVALUATIONS = 20;
  private static final int SUMMARIES = 500;

  private RunConfigReader() {}

  static RunConfig read(OptionValues given, Map<String, String> environment) {
    Optional<PeerConfig> peers = PeerConfig.read(given, environment);
    if (peers.isPresent() && isServed(given)) {
      throw UserException.option("peers", "goes with --trainer peer-to-peer");
    }
    OptionValues options =
        peers.isPresent() && !given.has(WORKERS)
            ? given.with(WORKERS, "" + peers.get().nodes().size())
            : given;
    if (options.has("check-data")) {
      throw UserException.option("check-data", "trains nothing, so it is no run; leave it out");
    }
    Optional<ClusterConfig> cluster = Topology.read(options, environment);
    PluginSpec aggregator = aggregator(options);
    PluginSpec experiment = experiment(options);
    ReproducibilityOptions numerics = ReproducibilityOptions.read(options);
    WorkerRoles population = WorkerRoles.read(options, numerics.seed());
    if (peers.isPresent() && peers.get().nodes().size() != population.workers()) {
      throw UserException.option(
          WORKERS, "--peers has %d nodes; leave this out".formatted(peers.get().nodes().size()));
    }
    Optional<Arrivals> arrivals =
        Arrivals.read(options, trainer(options).name(), population, cluster.isPresent());
    Rounds rounds =
        Rounds.read(options, population.workers(), population.declared(), length(options));
    RunConfig config =
        new RunConfig(
            experiment,
            aggregator,
            options.all("pre-aggregators").stream()
                .map(text -> OptionValues.spec("pre-aggregators", text, ImmutableList.of()))
                .collect(ImmutableList.toImmutableList()),
            plugin(options, "optimizer", "sgd"),
            LearningRates.read(plugin(options, "learning-rate", "fixed")),
            plugin(options, "codec", "float32"),
            attack(options, population),
            localAttack(options, population),
            idleAttacks(options, population),
            population,
            arrivals
                .map(some -> rounds.ofWindow(some.buffer(), population.declared()))
                .orElse(rounds),
            numerics,
            maxSteps(options),
            EpochOptions.read(options),
            cadence(options, "evaluation", 10, EVALUATIONS),
            new Cadence(
                options.whole("checkpoint-delta", -1), options.real("checkpoint-period", 120)),
            cadence(options, "summary", 30, SUMMARIES),
            Resuming.read(options),
            Outputs.read(
                options,
                experiment.name(),
                isServed(options) ? aggregator.name() : trainer(options).name()),
            plugin(options, "assignment", "distinct"),
            placement(options),
            AuditOptions.read(options),
            plugin(options, "state-aggregator", "median"),
            trainer(options),
            plugin(
                options,
                "transport",
                options.has("MPI")
                    ? "mpi"
                    : cluster.isPresent() || peers.isPresent() ? "grpc" : "in-process"),
            cluster,
            peers,
            arrivals,
            RuntimeOptions.read(options, cluster.isPresent()),
            options);
    WithoutEffect.refuse(options, config);
    return config;
  }

  private static Placement placement(OptionValues options) {
    String text = options.text(PLACEMENT).orElse("random");
    Placement placement =
        Enums.getIfPresent(Placement.class, Ascii.toUpperCase(text))
            .toJavaUtil()
            .orElseThrow(() -> UserException.expected(PLACEMENT, "random, worst or anew", text));
    if (placement != Placement.RANDOM && options.has("byzantine-ids")) {
      throw UserException.option(
          PLACEMENT, "--byzantine-ids says where they are; leave one of the two out");
    }
    if (placement == Placement.WORST && !options.has("assignment")) {
      throw UserException.option(PLACEMENT, "worst goes with --assignment NAME");
    }
    return placement;
  }

  /** The total number of steps, or 0 if the options do not tell. */
  private static long length(OptionValues options) {
    if (options.has("max-epoch")) {
      return 0;
    }
    long total = Resuming.read(options).untilStep();
    return total > 0 ? total : maxSteps(options);
  }

  static PluginSpec experiment(OptionValues options) {
    PluginSpec spec = plugin(options, "experiment", "digits");
    // They override the experiment's own arguments, which may come from a file
    for (String option : List.of("model", "batch-size", "partition")) {
      if (options.has(option)) {
        spec = spec.set(option, options.text(option).orElse(""));
      }
    }
    return spec;
  }

  private static PluginSpec trainer(OptionValues options) {
    return plugin(options, "trainer", RunConfig.PARAMETER_SERVER);
  }

  private static boolean isServed(OptionValues options) {
    return RunConfig.isServed(trainer(options));
  }

  static PluginSpec aggregator(OptionValues options) {
    if (!isServed(options) && !options.has("aggregator")) {
      return PluginSpec.of("average");
    }
    options.required(
        "aggregator", "name a rule, like --aggregator multi-krum; see --list aggregators");
    return options.plugin("aggregator").orElseThrow();
  }

  private static PluginSpec plugin(OptionValues options, String option, String fallback) {
    return options
        .plugin(option)
        .orElseGet(() -> OptionValues.spec(option, fallback, options.all(option + "-args")));
  }

  private static Optional<PluginSpec> attack(OptionValues options, WorkerRoles population) {
    if (!population.byzantine().isEmpty()) {
      options.required("attack", "say what the --nb-real-byz-workers do; see --list attacks");
    } else if (options.has("attack")) {
      options.required(
          "nb-real-byz-workers", "say how many workers run --attack; 0 for a run without");
    }
    return population.byzantine().isEmpty() ? Optional.empty() : options.plugin("attack");
  }

  private static Optional<PluginSpec> localAttack(OptionValues options, WorkerRoles population) {
    if (!population.local().isEmpty()) {
      options.required(
          "local-attack", "say what the --nb-local-byz-workers do; see --list attacks");
    } else if (options.has("local-attack")) {
      options.required("nb-local-byz-workers", "say in how many workers --local-attack runs");
    }
    return population.local().isEmpty() ? Optional.empty() : options.plugin("local-attack");
  }

  private static ImmutableMap<String, PluginSpec> idleAttacks(
      OptionValues options, WorkerRoles population) {
    ImmutableMap.Builder<String, PluginSpec> idle = ImmutableMap.builder();
    if (population.byzantine().isEmpty()) {
      options.plugin("attack").ifPresent(spec -> idle.put("attack", spec));
    }
    if (population.local().isEmpty()) {
      options.plugin("local-attack").ifPresent(spec -> idle.put("local-attack", spec));
    }
    return idle.buildOrThrow();
  }

  static long maxSteps(OptionValues options) {
    if (options.has("max-step") && options.has("max-steps")) {
      throw new UserException("--max-step, --max-steps: the same option twice; give one");
    }
    return options.whole(options.has("max-step") ? "max-step" : "max-steps", Cadence.USUAL_STEPS);
  }

  /**
   * @param period default in seconds, AggregaThor's own, if only a negative number of steps is
   *     given
   * @param perRun times per run if neither option is given
   */
  private static Cadence cadence(OptionValues options, String what, double period, int perRun) {
    if (!options.has(what + "-delta") && !options.has(what + "-period")) {
      return Cadence.perRun(perRun);
    }
    long delta = options.whole(what + "-delta", -1);
    return new Cadence(delta, options.real(what + "-period", delta >= 0 ? -1 : period));
  }
}
