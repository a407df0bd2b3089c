package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.bundled.Shards;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PrivacyRequest;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The configuration of one run, from a command line or a Java program ({@link #builder}).
 * Immutable.
 *
 * @param experiment what is trained
 * @param aggregator the rule
 * @param preAggregators applied before the rule, in order
 * @param optimizer updates the parameters with the aggregate
 * @param learningRate the schedule
 * @param codec encodes proposals
 * @param attack what Byzantine workers do; empty if there are none
 * @param localAttack what the workers with a local attack do; empty if there are none
 * @param idleAttacks attacks that no worker runs, by option: their names and arguments are still
 *     checked
 * @param measuredAttack the targeted attack whose success is evaluated, even if nobody runs it
 * @param population the workers
 * @param data who holds the examples
 * @param momentum the workers'; an optimizer may set it, so {@code TrainerParts} has the final one
 * @param balancing how workers treat classes of unequal size
 * @param privacy the workers' differential privacy; empty for none
 * @param selection how the run chooses among its models
 * @param rounds which workers take part in a step, and how
 * @param numerics settings that affect the bits of the result
 * @param maxSteps additional steps; non-positive for no limit
 * @param epochs settings in epochs instead of steps
 * @param evaluation when to evaluate
 * @param checkpoint when to save
 * @param summary when to summarize
 * @param resuming what to do with an earlier run in the folder
 * @param outputs where files go
 * @param assignment which worker computes which batches
 * @param placement where the Byzantine workers are in that
 * @param audit how often workers are checked by others
 * @param stateAggregator the rule for a model's running averages
 * @param trainer the way to train
 * @param abilities what that trainer supports
 * @param transport connects the server and the workers
 * @param cluster nodes of the workers; empty if they run in this process
 * @param peers nodes of a run without a server; empty if they are in this process
 * @param sites the server of real sites; empty if there are none
 * @param arrivals how an asynchronous server takes proposals; empty if the server waits for all
 * @param behaviour devices, waiting times and output
 * @param options their text, to store, complete or repeat the run; training reads the other parts
 */
public record RunConfig(
    PluginSpec experiment,
    PluginSpec aggregator,
    ImmutableList<PluginSpec> preAggregators,
    PluginSpec optimizer,
    PluginSpec learningRate,
    PluginSpec codec,
    Optional<PluginSpec> attack,
    Optional<PluginSpec> localAttack,
    ImmutableMap<String, PluginSpec> idleAttacks,
    Optional<PluginSpec> measuredAttack,
    WorkerRoles population,
    @Internal DataOptions data,
    Momentum momentum,
    @Internal Balancing balancing,
    @Internal Optional<PrivacyRequest> privacy,
    @Internal Selection selection,
    Rounds rounds,
    ReproducibilityOptions numerics,
    long maxSteps,
    EpochOptions epochs,
    Cadence evaluation,
    Cadence checkpoint,
    Cadence summary,
    Resuming resuming,
    Outputs outputs,
    PluginSpec assignment,
    Placement placement,
    AuditOptions audit,
    PluginSpec stateAggregator,
    PluginSpec trainer,
    @Internal Abilities abilities,
    PluginSpec transport,
    Optional<ClusterConfig> cluster,
    Optional<PeerConfig> peers,
    @Internal Optional<SitesConfig> sites,
    Optional<Arrivals> arrivals,
    RuntimeOptions behaviour,
    OptionValues options) {
  /** Whether a parameter server combines gradients by {@link #aggregator}. */
  public boolean isServed() {
    return abilities.declares(Feature.SERVER_RULE);
  }

  /** Whether workers release only differentially private gradients. */
  public boolean isPrivate() {
    return privacy.isPresent();
  }

  /** Whether real or rehearsed sites hold the examples. */
  public boolean isFederated() {
    return data.holders() != DataOptions.Holders.RUN;
  }

  /** Whether other processes own the data, as real sites and a cluster's workers with shards do. */
  @Internal
  public boolean hasRemoteOwners() {
    return hasRemoteOwners(sites.isPresent(), cluster.isPresent(), experiment);
  }

  static boolean hasRemoteOwners(boolean hasSites, boolean hasCluster, PluginSpec experiment) {
    return hasSites || (hasCluster && experiment.isOneOf(Shards.class));
  }

  /** Whether only the sites have the model's code. */
  @Internal
  public boolean trainsTensors() {
    return data.holders() == DataOptions.Holders.TENSOR_SITES;
  }

  /** Whether workers send differences of models, and not gradients. */
  public boolean sendsDeltas() {
    return rounds.localSteps() > 0 || (trainsTensors() && !isPrivate());
  }

  /** Whether an assignment other than the default says which worker computes which batches. */
  @Internal
  public boolean isAssigned() {
    return !assignment.equals(Flags.ASSIGNMENT.get(OptionValues.none()));
  }

  /** Whether the sites of an experiment are to supply the validation losses. */
  @Internal
  public boolean sitesValidate(Experiment trained) {
    return selection.isOn()
        && !isPrivate()
        && trained instanceof Federated federated
        && (federated.recipe().isEmpty() || federated.validationShare() > 0);
  }

  /** Returns the attacks that some worker runs. */
  @Internal
  public List<PluginSpec> attacks() {
    return Stream.concat(attack.stream(), localAttack.stream()).toList();
  }

  /** Whether an attack replaces the updates of some real sites. */
  @Internal
  public boolean forgesUpdates() {
    return sites.filter(SitesConfig::forgesUpdates).isPresent();
  }

  /** Whether this command only sends a complete run's model to some sites. */
  @Internal
  public boolean onlyDelivers() {
    return sites.filter(server -> !server.deliverTo().isEmpty()).isPresent();
  }

  /** Whether an option or its arguments were named, and so may be refused or called needless. */
  @Internal
  public boolean isGiven(RunOption<?> option) {
    return option.names().stream().anyMatch(options::has);
  }

  /** The stages that options add to the workers' update. */
  @Internal
  public List<PluginSpec> addedStages(IntSupplier batchSize) {
    return Flags.all().flatMap(option -> option.stages(options, batchSize).stream()).toList();
  }

  /** This run with the workers' momentum that its optimizer sets, if any. */
  @Internal
  public RunConfig withOptimizersMomentum(PluginRegistry registry) {
    Optimizer built =
        Flags.OPTIMIZER.blamedFor(
            () -> registry.create(Optimizer.KIND, optimizer, Bindings.none()));
    return with(copy -> copy.momentum = momentum.setBy(optimizer.name(), built.workerMomentum()));
  }

  /** This run on an experiment of some class, which its options need not name. */
  @Internal
  public RunConfig onExperiment(Class<?> type) {
    return with(copy -> copy.data = data.heldBy(DataOptions.Holders.of(type)));
  }

  /**
   * Starts a configuration. The number of workers is required, and an aggregator or f. With f
   * alone, the training chooses the recommended defence.
   */
  public static RunConfigBuilder builder() {
    return new RunConfigBuilder();
  }

  /**
   * Reads a configuration from options of {@code bin/runner}.
   *
   * @throws UserException naming the option, its value and what was expected
   */
  public static RunConfig of(OptionValues options) {
    return RunConfigReader.read(Switches.resolve(options), System.getenv());
  }

  /**
   * Like {@link #of}, but leaves out the options without effect that the first release accepted.
   *
   * @param warnings gets a line for each of them
   */
  public static RunConfig ofCommandLine(OptionValues options, Consumer<String> warnings) {
    return IgnoredOptions.read(Switches.resolve(options), System.getenv(), warnings);
  }

  /** Reads only the experiment. */
  public static PluginSpec experiment(OptionValues options) {
    return RunConfigReader.experiment(options);
  }

  /**
   * The jars and class folders with the user's plugins.
   *
   * @throws UserException if one is not a path
   */
  public static ImmutableList<Path> plugins(OptionValues options) {
    return Flags.plugins(options);
  }

  /** Refuses options with neither an aggregation rule nor f, before the others are read. */
  public static void requireAggregator(OptionValues options) {
    if (!DefenceSpec.isLeftOpen(options)) {
      RunConfigReader.aggregator(options, Abilities.ofTrainer(options));
    }
  }

  /** Returns the stored run that this one resumes. */
  public Optional<SavedRun> resumed() {
    return outputs.isNew() || resuming.overwrite()
        ? Optional.empty()
        : outputs.runDir().flatMap(SavedRun::findIntact);
  }

  /** Returns the run with other options, and with its folder and length. */
  public RunConfig withOptions(OptionValues others) {
    if (others.equals(options)) {
      return this;
    }
    RunConfig changed = RunConfig.of(others).writing(outputs);
    return epochs.total() ? changed.withEpochsInAll() : changed;
  }

  /** Reads only the number of additional steps. */
  public static long steps(OptionValues options) {
    return RunConfigReader.maxSteps(options);
  }

  /** Reads only the seed. */
  public static Seed seed(OptionValues options) {
    return new Seed(Flags.SEED.get(options));
  }

  /**
   * This run with all settings in epochs or times per run converted to steps.
   *
   * @param stepsPerEpoch only called if a setting is in epochs
   */
  public RunConfig inSteps(LongSupplier stepsPerEpoch) {
    return inStepsBy(count -> count * stepsPerEpoch.getAsLong());
  }

  /**
   * The same for epochs that need not end with a step.
   *
   * @param stepsFor the steps that complete a number of epochs
   */
  public RunConfig inStepsBy(LongUnaryOperator stepsFor) {
    long steps = epochs.last() > 0 ? stepsFor.applyAsLong(epochs.last()) : maxSteps;
    long whole = resuming.untilStep() > 0 ? resuming.untilStep() : steps;
    return with(copy -> {
      copy.maxSteps = steps;
      copy.resuming = epochs.total() ? resuming.until(steps) : resuming;
      copy.epochs = new EpochOptions(0, false, 0);
      copy.evaluation =
          epochs.evaluation() > 0
              ? new Cadence(stepsFor.applyAsLong(epochs.evaluation()), evaluation.period())
              : evaluation.over(whole);
      copy.summary = summary.over(whole);
    });
  }

  /** Whether the model is evaluated during the run: by steps, by time or by epochs. */
  public boolean evaluates() {
    return evaluation.isEnabled() || epochs.evaluation() > 0;
  }

  /**
   * This run with its length counted from where it resumes.
   *
   * @param firstStep updates made before this run; fewer than {@link Resuming#untilStep}, if that
   *     is given
   */
  public RunConfig from(long firstStep) {
    return resuming.untilStep() == 0
        ? this
        : with(copy -> copy.maxSteps = resuming.untilStep() - firstStep);
  }

  /**
   * This run with its Byzantine workers where {@link #placement} wants them.
   *
   * @param copies made by {@link #assignment}
   */
  public RunConfig placed(Copies copies) {
    return placement != Placement.WORST || population.byzantine().isEmpty()
        ? this
        : with(copy -> copy.population = population.atWorst(copies));
  }

  /**
   * This run with a sender for each row of each worker.
   *
   * @param copies made by {@link #assignment}
   */
  public RunConfig sending(Copies copies) {
    if (rounds.participants() < population.workers()) {
      throw Flags.PARTICIPATION.refusal(
          "a batch needs all of its workers; leave it out, or --assignment");
    }
    WorkerRoles senders = population.sending(copies);
    return with(copy -> {
      copy.population = senders;
      copy.rounds = rounds.ofAll(senders);
    });
  }

  /** This run with other outputs. */
  public RunConfig writing(Outputs elsewhere) {
    return with(copy -> copy.outputs = elsewhere);
  }

  /** This run with its epochs counted from its first step, not from where it resumes. */
  public RunConfig withEpochsInAll() {
    return with(copy -> copy.epochs = new EpochOptions(epochs.last(), true, epochs.evaluation()));
  }

  /** The parts that are decided after the options are read. */
  private final class Copy {
    WorkerRoles population = population();
    DataOptions data = data();
    Momentum momentum = momentum();
    Rounds rounds = rounds();
    long maxSteps = maxSteps();
    EpochOptions epochs = epochs();
    Cadence evaluation = evaluation();
    Cadence summary = summary();
    Resuming resuming = resuming();
    Outputs outputs = outputs();
  }

  private RunConfig with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new RunConfig(
        experiment,
        aggregator,
        preAggregators,
        optimizer,
        learningRate,
        codec,
        attack,
        localAttack,
        idleAttacks,
        measuredAttack,
        copy.population,
        copy.data,
        copy.momentum,
        balancing,
        privacy,
        selection,
        copy.rounds,
        numerics,
        copy.maxSteps,
        copy.epochs,
        copy.evaluation,
        checkpoint,
        copy.summary,
        copy.resuming,
        copy.outputs,
        assignment,
        placement,
        audit,
        stateAggregator,
        trainer,
        abilities,
        transport,
        cluster,
        peers,
        sites,
        arrivals,
        behaviour,
        options);
  }

  /** Whether each worker trains a model alone, and the models vote. */
  @Internal
  public boolean isEnsemble() {
    return abilities.declares(Feature.ENSEMBLE);
  }

  /** Reads only that. */
  @Internal
  public static boolean isEnsemble(OptionValues options) {
    return Abilities.ofTrainer(options).declares(Feature.ENSEMBLE);
  }

  /** Whether a single parameter server gets all proposals. */
  public boolean hasOneServer() {
    return abilities.declares(Feature.ONE_SERVER);
  }

  /** Reads only that. */
  public static boolean hasOneServer(OptionValues options) {
    return Abilities.ofTrainer(options).declares(Feature.ONE_SERVER);
  }
}
