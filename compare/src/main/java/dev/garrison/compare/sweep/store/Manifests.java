package dev.garrison.compare.sweep.store;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.gson.JsonObject;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.redundancy.BatchAssignment;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.options.Defences;
import dev.garrison.compare.options.HeldOut;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.core.net.Downloads;
import dev.garrison.experiments.CodeIdentity;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.Devices;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.options.AttackerDataOption;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.provenance.Build;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.provenance.ResolvedArguments;
import dev.garrison.runner.recommendation.AttackerDataChoice;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.Training;
import dev.garrison.runner.transport.Transport;
import dev.garrison.runner.weights.InitialWeights;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks runs and works out their manifests, without building a model. One thread. */
public final class Manifests implements AutoCloseable {
  /** Beside a run's identity, these change its results or its files. */
  private static final Set<String> COUNTING =
      Flags.in(Scope.LENGTH, Scope.EVALUATION, Scope.DEADLINE, Scope.RECORDING);

  private static final Set<String> PER_RUN =
      Flags.names(Flags.SEED, Flags.ATTACK, Flags.NB_REAL_BYZ_WORKERS, Flags.ATTACKER_DATA);

  private record Source(
      DataFingerprint fingerprint,
      DataShape shape,
      Set<Class<?>> plugins,
      Map<String, String> model) {}

  /** Stands in for data that is not downloaded, so that a plan can check and count its runs. */
  private static final Source ABSENT = absent();

  private final List<Path> places;
  private final PluginRegistry registry;
  private final CodeHash code = new CodeHash();
  private final Map<String, Source> sources = new HashMap<>();
  private final Set<List<?>> checked = new HashSet<>();
  private final Build build = Build.read();
  private final Map<String, String> absentData = new TreeMap<>();
  private final Map<String, Experiment> lastRead = new HashMap<>();
  private final Map<List<?>, Optional<Recommendation>> recommendations = new HashMap<>();
  private final Set<String> printed = new HashSet<>();
  private boolean downloads = true;
  private boolean triesRates = true;
  private boolean hasUntriedRates;

  /** Loads the plugins that a run names; all others must name the same. */
  public Manifests(OptionValues first) {
    this.places = RunConfig.plugins(first);
    this.registry = PluginRegistry.load(Kinds.ALL, places);
  }

  private static Source absent() {
    DataShape shape = new DataShape(ImmutableList.of(1), 2);
    DatasetFingerprint none =
        new DatasetFingerprint(shape.input(), shape.classes(), 0, List.of(), List.of(), "", "");
    return new Source(new DataFingerprint(none, none), shape, Set.of(), Map.of());
  }

  /** For a plan. The manifests of runs with {@link #absentData} must not be ordered. */
  public void forbidDownloads() {
    downloads = false;
  }

  /** Leaves the rates of named rules open until {@link #tryRates}, so that checks are quick. */
  public void postponeRates() {
    triesRates = false;
  }

  /** Ends that, and returns whether a rate was left open. Such manifests must be made again. */
  public boolean tryRates() {
    triesRates = true;
    return hasUntriedRates;
  }

  /** An experiment for each data set that would have to be downloaded. */
  public List<String> absentData() {
    return List.copyOf(absentData.values());
  }

  /** Whether all runs so far are regressions, and so have no accuracy. */
  public boolean areRegressions() {
    return sources.values().stream().noneMatch(source -> source.shape().isClassification());
  }

  /** Refuses a score that the data of no run so far can have. */
  public void checkMetric(Criterion metric) {
    if (absentData.isEmpty()
        && sources.values().stream().noneMatch(source -> metric.fits(source.shape()))) {
      sources.values().forEach(source -> metric.check(source.shape()));
    }
  }

  /** Returns the plugins of the runs. */
  public PluginRegistry registry() {
    return registry;
  }

  /**
   * The options of a cell's run.
   *
   * @throws UserException for one that is not for a sweep
   */
  OptionValues options(Setting setting, long seed) {
    OptionValues options = setting.options();
    for (String option : options.given()) {
      if (option.equals("seed")) {
        throw UserException.option(option, "a grid calls it \"seeds\"");
      }
      if (RunOptions.ELSEWHERE.contains(option) || !RunOptions.repeatable(options).has(option)) {
        throw UserException.option(
            option, "a sweep gives each run one process and a folder; leave it out");
      }
    }
    if (Flags.ATTACK.isGiven(options) && !Flags.NB_REAL_BYZ_WORKERS.isGiven(options)) {
      throw Flags.NB_DECL_BYZ_WORKERS.refusal("missing; a grid with an attack needs f");
    }
    if (!RunConfig.plugins(options).equals(places)) {
      throw Flags.PLUGINS.refusal(
          "all cells share them; write several as [[\"a.jar\", \"b.jar\"]]");
    }
    if (!Flags.UNTIL_STEP.isGiven(options) && !Flags.MAX_EPOCH.isGiven(options)) {
      long steps = RunConfig.steps(options);
      if (steps < 1) {
        throw UserException.expected(Flags.MAX_STEP.name(), "an integer >= 1", steps);
      }
      options = options.without(Flags.in(Scope.LENGTH)).with(Flags.UNTIL_STEP.name(), steps);
    }
    String share = setting.get(Setting.VALIDATION);
    if (!share.matches("[0.]*")) {
      options = HeldOut.of(registry, options, share);
    }
    return options.with(Flags.SEED.name(), seed);
  }

  /**
   * Returns a cell that says what its attackers hold, as a red team's run does.
   *
   * @param isControl whether it is the clean run beside attacked ones, whose examples it must have
   */
  Setting withAttackerData(Setting cell, long seed, boolean isControl, Path folder) {
    // Any attack will do, since only its workers and their placement count
    Setting attacked = isControl ? cell.without("attack").with("attack", "nan") : cell;
    if (!AttackerDataOption.isLeftOpen(attacked.options())) {
      return cell;
    }
    RunConfig config;
    try {
      config = config(options(attacked, seed), folder);
    } catch (UserException e) {
      // The cell's own check reports this, unless only attackers would be wrong in it
      return cell;
    }
    Optional<AttackerData> data =
        ifDataAtHand(() -> AttackerDataChoice.choose(config, experiment(config), List.of(seed)));
    boolean isPlain = data.isEmpty() || (isControl && data.get() == AttackerData.OWN);
    return isPlain ? cell : cell.with(Flags.ATTACKER_DATA.name(), data.get().word());
  }

  private <T> Optional<T> ifDataAtHand(Supplier<T> reading) {
    return downloads ? Optional.of(reading.get()) : Downloads.without(reading);
  }

  /**
   * Spells the recommended defence or rate out, so that the run's key and its stored options have
   * it.
   */
  OptionValues withDefence(OptionValues options, Path folder) {
    if (!Recommendation.isNeeded(options)) {
      return options;
    }
    if (!triesRates && !DefenceSpec.isLeftOpen(options)) {
      hasUntriedRates = true;
      return options;
    }
    RunConfig config = config(options, folder);
    Optional<Recommendation> found =
        recommendations.computeIfAbsent(
            decidingOptions(options, config),
            key ->
                ifDataAtHand(() -> Recommendation.of(registry, config, () -> experiment(config))));
    found.stream()
        .flatMap(one ->
            Stream.concat(
                one.lines().stream(), one.warnings().stream().map(line -> "warn: " + line)))
        .forEach(this::printOnce);
    return found.map(one -> one.addTo(options)).orElse(options);
  }

  private void printOnce(String line) {
    if (printed.add(line)) {
      System.err.println(line);
    }
  }

  /** A named rule's trial knows neither seed nor attack, but an epoch's length depends on both. */
  private List<?> decidingOptions(OptionValues options, RunConfig config) {
    boolean isShared = !DefenceSpec.isLeftOpen(options) && !Flags.MAX_EPOCH.isGiven(options);
    return List.of(sourceKey(config), isShared ? options.without(PER_RUN) : options);
  }

  /** Keeps the last data set, which neighbouring cells mostly share. */
  private Experiment experiment(RunConfig config) {
    String key = sourceKey(config);
    if (!lastRead.containsKey(key)) {
      lastRead.clear();
      lastRead.put(key, Recommendation.readQuietly(registry, config));
    }
    return lastRead.get(key);
  }

  /** A run's configuration. Evaluations are never put off, so that all runs have the same ones. */
  static RunConfig config(OptionValues options, Path folder) {
    OptionValues placed = options.with(HostFlags.CHECKPOINT_DIR.name(), folder);
    RunConfig config = RunConfig.of(placed);
    RunConfig waiting =
        config.evaluates()
            ? RunConfig.of(placed.with(Flags.EVALUATION_WAIT.name(), List.of()))
            : config;
    return Flags.MAX_EPOCH.isGiven(options) ? waiting.withEpochsInAll() : waiting;
  }

  /**
   * Why a run's values do not go together, like a rule and its n and f; empty if they do.
   *
   * @throws UserException for a mistake, like an unknown name
   */
  Optional<String> obstacle(OptionValues options, Path folder) {
    try (PluginChecks checks = new PluginChecks(line -> printOnce("warn: " + line))) {
      // A named rule is checked before its rate is tried
      RunConfig config =
          config(DefenceSpec.isLeftOpen(options) ? withDefence(options, folder) : options, folder);
      if (config.hasOneServer()) {
        Defences.of(checks.attachTo(registry), config, ParameterRanges.whole())
            .check(registry, config);
      }
      return Optional.empty();
    } catch (UserException e) {
      if (Throwables.getRootCause(e) instanceof IllegalArgumentException
          || e.option()
              .filter(option -> option.matches("nb-.*-workers|codec|weights"))
              .isPresent()) {
        return Optional.of(e.getMessage());
      }
      throw e;
    }
  }

  /**
   * Reads the data, unless an earlier run had the same.
   *
   * @throws UserException for a mistake
   */
  public Manifest of(OptionValues options, RunConfig config) {
    Source source = source(config);
    Seed seed = config.numerics().seed();
    Bindings bindings =
        Bindings.none()
            .with(Seed.class, seed)
            .with(DataShape.class, source.shape())
            .with(ParameterRanges.class, ParameterRanges.whole())
            .with(StepsPerEpoch.class, () -> 1);
    Optional<PluginSpec> measured = Flags.MEASURE_ATTACK.find(options);
    config
        .attack()
        .ifPresent(spec -> check(spec, config.population().byzantine().size(), config, bindings));
    config
        .localAttack()
        .ifPresent(spec -> check(spec, config.population().local().size(), config, bindings));
    Iterables.concat(config.idleAttacks().values(), measured.stream().toList())
        .forEach(spec -> check(spec, 0, config, bindings));
    registry.create(LearningRate.KIND, config.learningRate(), bindings);
    registry.create(Codec.KIND, config.codec(), bindings);
    JsonObject settings =
        new ResolvedArguments(registry)
            .of(
                new Provenance(registry, source.fingerprint())
                    .startingFrom(InitialWeights.of(config).map(InitialWeights::hash))
                    .identity(config.placed(TrainerParts.copies(registry, config)))
                    .json());
    Map<String, String> ingredients =
        new TreeMap<>(
            Map.of(
                "the data",
                Manifest.hash(settings.remove("data")),
                "the engine",
                Manifest.hash(
                    code.of(Training.class)
                        + UpdateSpec.types().map(code::of).collect(Collectors.joining())
                        + code.ofVectorKernels()),
                "TensorFlow",
                Devices.tensorFlowVersion(),
                "Garrison's version",
                build.version()));
    if (source.equals(ABSENT)) {
      ingredients.put("the data", Manifest.NOT_DOWNLOADED);
    }
    Set<Class<?>> plugins = new HashSet<>(source.plugins());
    add(Trainer.KIND, config.trainer(), plugins);
    add(Transport.KIND, config.transport(), plugins);
    add(BatchAssignment.KIND, config.assignment(), plugins);
    add(Codec.KIND, config.codec(), plugins);
    add(Optimizer.KIND, config.optimizer(), plugins);
    add(LearningRate.KIND, config.learningRate(), plugins);
    add(Aggregator.KIND, config.aggregator(), plugins);
    config.preAggregators().forEach(spec -> add(PreAggregator.KIND, spec, plugins));
    config.attack().ifPresent(spec -> add(Attack.KIND, spec, plugins));
    config.localAttack().ifPresent(spec -> add(Attack.KIND, spec, plugins));
    measured.ifPresent(spec -> add(Attack.KIND, spec, plugins));
    config.rounds().localLearningRate().ifPresent(spec -> add(LearningRate.KIND, spec, plugins));
    plugins.forEach(type -> ingredients.put(type.getName(), code.of(type)));
    ingredients.putAll(source.model());
    Sets.difference(COUNTING, Flags.names(Flags.MEASURE_ATTACK))
        .forEach(
            option -> options.text(option).ifPresent(value -> settings.addProperty(option, value)));
    measured.ifPresent(spec -> settings.addProperty(Flags.MEASURE_ATTACK.name(), spec.toString()));
    return new Manifest(options.toJson(), settings, ingredients, build.revision());
  }

  /** Data sets are not kept, so an attack that needs examples has them read once more. */
  private void check(PluginSpec attack, int attackers, RunConfig config, Bindings bindings) {
    List<?> use = List.of(attack, attackers, config.experiment());
    if (!LocalAttacks.needsRun(registry, attack)) {
      registry.create(Attack.KIND, attack, bindings);
    } else if (!source(config).equals(ABSENT) && !checked.contains(use)) {
      LocalAttacks.check(
          registry,
          attack,
          Experiment.create(registry, config.experiment(), config.numerics().seed()),
          attackers);
      checked.add(use);
    }
  }

  private String sourceKey(RunConfig config) {
    PluginSpec spec = config.experiment();
    boolean seeded =
        registry.describe(Experiment.KIND, spec.name()).provided().contains(Seed.class);
    return spec + " " + config.stateAggregator() + (seeded ? config.numerics().seed() : "");
  }

  private Source source(RunConfig config) {
    PluginSpec spec = config.experiment();
    Seed seed = config.numerics().seed();
    return sources.computeIfAbsent(
        sourceKey(config),
        first -> {
          Set<Class<?>> plugins = new HashSet<>();
          Supplier<Experiment> load =
              () -> Experiment.create(registry.watchedBy(plugins::add), spec, seed);
          Optional<Experiment> loaded = ifDataAtHand(load);
          if (loaded.isEmpty()) {
            absentData.putIfAbsent(spec.name(), spec.toString());
            return ABSENT;
          }
          Experiment experiment = loaded.get();
          DataShape shape = experiment.train().shape();
          if (!experiment.model().state(shape).isEmpty()) {
            add(Aggregator.KIND, config.stateAggregator(), plugins);
          }
          experiment.attackOn(0).ifPresent(attack -> add(Attack.KIND, attack, plugins));
          return new Source(
              experiment.fingerprint(),
              shape,
              plugins,
              CodeIdentity.ofModel(registry, spec, experiment));
        });
  }

  /**
   * Adds a plugin and those that its arguments name. An argument does not say of which kind, so all
   * of that name count.
   */
  private void add(PluginKind<?> kind, PluginSpec spec, Set<Class<?>> plugins) {
    PluginDescription plugin = registry.describe(kind, spec.name());
    plugins.add(plugin.type());
    for (ArgDescription argument : plugin.arguments()) {
      if (argument.type().equals("plugin")) {
        PluginSpec nested =
            PluginSpec.parse(
                registry
                    .spelled(kind, spec)
                    .args()
                    .getOrDefault(argument.name(), argument.defaultValue()));
        registry.kinds().stream()
            .filter(other -> registry.knows(other, nested.name()))
            .forEach(other -> add(other, nested, plugins));
      }
    }
  }

  @Override
  public void close() {
    registry.close();
  }
}
