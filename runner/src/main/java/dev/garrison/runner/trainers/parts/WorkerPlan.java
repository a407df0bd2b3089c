package dev.garrison.runner.trainers.parts;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Ledger;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.TargetedAttack;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.LogicalWorker;
import dev.garrison.cluster.LogicalWorkers;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.Bindings;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.Placement;
import dev.garrison.runner.config.Rounds;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.Windows;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * What the workers of a run do under any trainer: who attacks how, their momentum, clipping and
 * examples, and the optimizer and schedules that depend on these. One thread.
 */
public final class WorkerPlan implements StepsPerEpoch {

  private static final Logger LOG = LogManager.getLogger();

  private final TrainerParts parts;
  private final RunConfig config;
  private final Participation participation;
  private final LearningRate learningRate;
  private final Optional<LearningRate> localRate;
  private final Optimizer optimizer;
  private final Optional<Attack> forging;
  private final Optional<LocalAttack> local;
  private final WorkerSettings settings;
  private final UpdateSpec update;
  private final Supplier<StepsPerEpoch> epoch = Suppliers.memoize(this::measureEpoch);

  /**
   * Reads the data, but only after the optimizer and the schedules are checked.
   *
   * @throws UserException if the configuration is invalid
   */
  public WorkerPlan(TrainerParts parts, Participation participation) {
    this.parts = parts;
    this.participation = participation;
    config = parts.sending();
    learningRate = schedule(Flags.LEARNING_RATE.name(), config.learningRate());
    localRate =
        config
            .rounds()
            .localLearningRate()
            .map(spec -> schedule(Flags.LOCAL_LEARNING_RATE.name(), spec));
    optimizer = parts.registry().create(Optimizer.KIND, config.optimizer(), Bindings.none());
    float momentum = config.momentum().beta();
    WorkerRoles roles = config.population();
    roles.trusted().forEach(this::refuseAttackedTrust);
    Optional<Attack> attack = config.attack().map(spec -> attack(Flags.ATTACK.name(), spec));
    forging = attack.filter(one -> !(one instanceof LocalAttack));
    boolean attackIsLocal = attack.isPresent() && forging.isEmpty();
    if (attackIsLocal) {
      refuseBesideLocalAttack(config.attack().orElseThrow().name());
    }
    local =
        (attackIsLocal
                ? attack
                : config.localAttack().map(spec -> attack(Flags.LOCAL_ATTACK.name(), spec)))
            .map(LocalAttack.class::cast);
    config.idleAttacks().forEach(this::checkIdle);
    settings =
        new WorkerSettings(
            roles.workers(),
            // In an ensemble, colluders keep their examples, or the others' shares would change.
            // Colluding sites take part in every round, since their scripts expect that.
            forging.isPresent()
                    && config.placement() != Placement.ANEW
                    && !config.isEnsemble()
                    && !config.forgesUpdates()
                ? roles.byzantine()
                : ImmutableSet.of(),
            attackIsLocal ? roles.byzantine() : roles.local(),
            attackIsLocal ? config.attack() : config.localAttack(),
            momentum,
            config.numerics().seed(),
            batches(parts.copies(), momentum),
            ImmutableDoubleArray.copyOf(parts.copies().code()),
            config.numerics().workerClip(),
            config.data().copying(),
            config.data().attackersHave(AttackerData.OWN));
    ShardConditions.check(parts);
    refuseRoundStartAmongPeers();
    update = configuredUpdate();
    refuseWhatNoClientDoes();
    update.checkClasses(parts.experiment().train().shape(), parts.experiment().model());
    if (update.privacy().isPresent()) {
      PrivacyConditions.check(parts, this::assignments);
    }
    if (local.filter(TargetedAttack.class::isInstance).isPresent()) {
      checkTargeted(attackIsLocal ? Flags.ATTACK : Flags.LOCAL_ATTACK);
    }
  }

  /** Peers mix their models on timetables of their own, so no step marks a round's start. */
  private void refuseRoundStartAmongPeers() {
    if (parts.experiment().model() instanceof ComputedInPython python
        && python.usesRoundStart()
        && !config.hasOneServer()) {
      throw new UserException(
          "loss: takes `start`, which only the rounds of a single server have; leave out that parameter, or the trainer");
    }
  }

  private void refuseWhatNoClientDoes() {
    if (!ComputedInPython.hasClient(parts.experiment().model())) {
      return;
    }
    if (!config.hasOneServer()) {
      throw new UserException("client: only a single server has rounds; leave out the trainer");
    }
    if (update.balancesClasses() || parts.experiment().partition().order() == BatchOrder.BALANCED) {
      throw new UserException(
          "client: draws its own batches, so Garrison cannot balance their classes; use garrison.torch.balanced_sampler there");
    }
  }

  private UpdateSpec configuredUpdate() {
    UpdateSpec plain = UpdateSpec.of(settings.clip(), settings.momentum(), config.codec());
    boolean flush = config.momentum().flushes();
    if (flush && settings.momentum() == 0) {
      LOG.warn("{} is ignored, since workers keep no momentum", Flags.FLUSH_MOMENTUM);
    }
    boolean looksAhead = config.momentum().looksAhead();
    if (looksAhead && settings.momentum() == 0) {
      LOG.warn("{} is ignored, since workers keep no momentum", Flags.LOOK_AHEAD);
    }
    UpdateSpec flushed = flush ? plain.withFlushedMomentum() : plain;
    return (looksAhead ? flushed.withLookAhead() : flushed)
        .with(ClassBalance.stages(parts))
        .with(config.addedStages(this::batchSize));
  }

  private int batchSize() {
    if (!parts.config().trainsTensors()) {
      return parts.experiment().batchSize();
    }
    if (config.isPrivate() && config.data().tensorBatchSize().isEmpty()) {
      throw Flags.BATCH_SIZE
          .refusal("missing")
          .withRemedy(
              "with --privacy, sites divide their sums by it; give the rate times a typical site's rows");
    }
    return config.data().tensorBatchSize().orElse(1);
  }

  /** The stages of every worker's update, in any process. */
  public UpdateSpec update() {
    return update;
  }

  private void checkTargeted(RunOption<?> option) {
    try {
      LocalAttacks.check(
          parts.registry(),
          settings.localAttack().orElseThrow(),
          parts.experiment(),
          settings.attacked().size());
    } catch (UserException e) {
      throw e.inOption(option.name());
    }
  }

  private LearningRate schedule(String option, PluginSpec spec) {
    Bindings bindings = Bindings.none().with(StepsPerEpoch.class, this);
    return RunRules.inOption(
        option, () -> parts.registry().create(LearningRate.KIND, spec, bindings));
  }

  private Attack attack(String option, PluginSpec spec) {
    Attack built = parts.attack(option, spec);
    if (option.equals(Flags.LOCAL_ATTACK.name())) {
      requireLocal(spec, built.getClass());
    }
    return built;
  }

  /** Refuses a {@code --local-attack} of a class that cannot run inside a worker. */
  public static void requireLocal(PluginSpec attack, Class<?> type) {
    if (!LocalAttack.class.isAssignableFrom(type)) {
      throw Flags.LOCAL_ATTACK.refusal(
          attack.name()
              + " is not local, it forges the rows of several workers; give it as"
              + " --attack, with --nb-real-byz-workers");
    }
  }

  /** Nobody runs it, so a mistake in it is worth only a warning. */
  private void checkIdle(String option, PluginSpec spec) {
    try {
      attack(option, spec);
    } catch (UserException e) {
      LOG.warn(
          "--{}: ignored, since no worker runs it; otherwise it would be refused: {}",
          option,
          e.getMessage());
    }
  }

  /** A run has one local attack. Only a single server has always refused a second one. */
  private boolean ignoresLocalAttack() {
    return config.attack().isPresent()
        && forging.isEmpty()
        && config.localAttack().isPresent()
        && !config.hasOneServer();
  }

  private void refuseBesideLocalAttack(String name) {
    if (config.placement() == Placement.ANEW) {
      throw Flags.BYZANTINE_PLACEMENT.refusal(
          "anew goes with attacks that forge rows; %s is in fixed workers".formatted(name));
    }
    if (ignoresLocalAttack()) {
      LOG.warn(
          "--local-attack: ignored, so its workers are honest: --attack {} is a local attack too, and a run has one",
          name);
    } else if (config.localAttack().isPresent()) {
      throw Flags.LOCAL_ATTACK.refusal(
          "--attack %s is a local attack too, and a run has one; give --attack one".formatted(name)
              + " that forges rows, or leave it out");
    }
  }

  private void refuseAttackedTrust(int id) {
    Optional<PluginSpec> attack = parts.experiment().attackOn(id);
    if (attack.isPresent()) {
      throw Flags.TRUSTED_WORKERS.refusal(
          "the experiment puts %s into worker %d; trust another"
              .formatted(attack.get().name(), id));
    }
  }

  /** The batch of each worker; empty if each has its own. */
  private static ImmutableIntArray batches(Copies copies, float momentum) {
    if (copies.replication() == 1) {
      return ImmutableIntArray.of();
    }
    if (momentum > 0) {
      throw Flags.ASSIGNMENT.refusal(
          "the workers' momentum (--worker-momentum, or of --optimizer) would differ for ever where"
              + " one of them missed a step; take --optimizer momentum at the server");
    }
    return copies.code().isEmpty()
        ? ImmutableIntArray.copyOf(IntStream.range(0, copies.senders()).map(copies::batch))
        : ImmutableIntArray.of();
  }

  /** What every worker is built from, in any process. */
  public WorkerSettings settings() {
    return settings;
  }

  /** The optimizer of each server. */
  public Optimizer optimizer() {
    return optimizer;
  }

  /** The schedule of the optimizer. */
  public LearningRate learningRate() {
    return learningRate;
  }

  /** The schedule of the workers' local steps; empty if they send gradients. */
  public Optional<LearningRate> localRate() {
    return localRate;
  }

  /** The attack that forges the messages of Byzantine workers, if any. */
  public Optional<Attack> forgingAttack() {
    return forging;
  }

  /** Returns the steps to which the run limits the {@link #forgingAttack}, which must exist. */
  public AttackWindow forgingWindow() {
    return AttackWindow.of(parts.registry(), config.attack().orElseThrow());
  }

  /** The attack that runs inside some workers, under whichever option it was given. */
  public Optional<LocalAttack> localAttack() {
    return local;
  }

  /** Whether that attack makes its workers answer late. */
  public boolean delays() {
    return local.filter(attack -> !attack.delay(0).isZero()).isPresent();
  }

  /**
   * The adversary of a server; empty if no attack forges rows.
   *
   * @throws UserException if the attack needs neighbourhoods
   */
  public Optional<Adversary> adversary(Cohort cohort, Supplier<KnownDefence> defence, Codec codec) {
    if (forging.filter(NeighbourhoodAttack.class::isInstance).isPresent()) {
      throw Flags.ATTACK.refusal(
          "%s tells every neighbour something else, and a server is the only one; it goes with --trainer peer-to-peer"
              .formatted(config.attack().orElseThrow().name()));
    }
    Colluders colluders = Colluders.of(config, parts.copies());
    return forging.map(attack ->
        new Adversary((ColludingAttack) attack, colluders, cohort, defence.get(), codec)
            .within(forgingWindow())
            .notingTo(parts.notes().ofPlugins().withPrefix("attack/")));
  }

  /** Lets colluding attacks compute with the run's model, which this builds if necessary. */
  public void showModelToColluders() {
    parts
        .colludersModel()
        .attach(
            parts.replica(),
            settings.seed(),
            update,
            learningRate::at,
            () -> assignments().ofColluders(parts.experiment()));
  }

  /**
   * The remarks of {@link dev.garrison.runner.trainers.Trainer#attackRemarks}.
   *
   * @param ledger of the defence; searches leave it out
   * @param steps how many a worker has made, by its id
   */
  public List<String> attackRemarks(
      Optional<Adversary> adversary, Optional<Ledger> ledger, IntToLongFunction steps) {
    List<String> remarks = new ArrayList<>(adversary.map(Adversary::remarks).orElse(List.of()));
    if (ledger.isPresent() && adversary.filter(one -> one.defenceRuns() > 0).isPresent()) {
      remarks.add("searched as if no worker were evicted");
    }
    if (ignoresLocalAttack()) {
      remarks.add("--local-attack was ignored");
    }
    String name = local.map(one -> one.getClass().getAnnotation(Plugin.class).name()).orElse("");
    Experiment experiment = parts.experiment();
    if (name.equals("false-averages")
        && (!config.isServed() || experiment.model().state(experiment.train().shape()).isEmpty())) {
      remarks.add(AttackNotes.DID_NOT_APPLY + "no running averages are aggregated");
    }
    if (name.equals("slow")
        && config.isServed()
        && config.arrivals().isEmpty()
        && config.behaviour().stepWait().isEndless()) {
      remarks.add(AttackNotes.DID_NOT_APPLY + "steps have no timeout");
    }
    long made = settings.attacked().stream().mapToLong(steps::applyAsLong).max().orElse(0);
    if (local.isPresent() && neverActs(local.get(), settings.localAttack().orElseThrow(), made)) {
      remarks.add(AttackNotes.NEVER_ACTED);
    }
    if (forging.isPresent()
        && neverActs(forging.get(), config.attack().orElseThrow(), steps.applyAsLong(0))) {
      remarks.add(AttackNotes.NEVER_ACTED);
    }
    return remarks;
  }

  private boolean neverActs(Attack attack, PluginSpec spec, long steps) {
    AttackWindow window = AttackWindow.of(parts.registry(), spec);
    boolean mayAct = steps == 0 && !(attack instanceof AttackTarget);
    return !mayAct && LongStream.range(0, steps).noneMatch(step -> window.lets(attack, step));
  }

  /**
   * Builds workers that each compute at a model of their own, in this process.
   *
   * @param here selects the workers
   * @param replay number of steps after which they start again with step 0; empty for never
   */
  public LocalTraining training(IntPredicate here, OptionalInt replay) {
    return training(workers(update, parts.experiment(), settings, here), replay);
  }

  /** The same for workers that each have their own view of the experiment, by id. */
  public LocalTraining training(List<? extends Experiment> views) {
    return training(
        views.stream()
            .distinct()
            .flatMap(
                view -> workers(update, view, settings, id -> views.get(id).equals(view)).stream())
            .collect(ImmutableList.toImmutableList()),
        OptionalInt.empty());
  }

  /** Builds workers that try out models, without a momentum or an attack that would notice. */
  public LocalTraining judges() {
    WorkerSettings plain =
        new WorkerSettings(
            settings.count(),
            settings.silent(),
            ImmutableSet.of(),
            Optional.empty(),
            0,
            settings.seed(),
            ImmutableIntArray.of(),
            ImmutableDoubleArray.of(),
            settings.clip(),
            settings.copying(),
            settings.silentKeepShards());
    UpdateSpec stages =
        UpdateSpec.of(settings.clip(), 0, ChosenCodec.FLOAT32.spec())
            .with(ClassBalance.stages(parts));
    return training(workers(stages, parts.experiment(), plain, id -> true), OptionalInt.empty());
  }

  private ImmutableList<LogicalWorker> workers(
      UpdateSpec stages, Experiment data, WorkerSettings how, IntPredicate here) {
    return LogicalWorkers.build(
        stages.providedBy(parts.registry()), data, how, parts.replica().dimension(), here);
  }

  private LocalTraining training(ImmutableList<LogicalWorker> workers, OptionalInt replay) {
    return new LocalTraining(
        workers,
        parts.experiment(),
        parts.replica(),
        Math.max(1, Runtime.getRuntime().availableProcessors() / config.numerics().workerThreads()),
        replay);
  }

  /** Which training examples each worker has. */
  public Assignments assignments() {
    return Assignments.of(parts.experiment(), settings);
  }

  /** Returns the assignments that count in weights and epochs. */
  public Assignments countedAssignments() {
    boolean omitsColluders = config.resumed().filter(SavedRun::omitsColludersExamples).isPresent();
    return omitsColluders ? assignments().withoutSilent() : assignments();
  }

  private StepsPerEpoch measureEpoch() {
    Assignments all = countedAssignments().withoutCopies();
    int holders = all.sizes().size();
    long examples =
        new RowCounts(parts.experiment().train(), all, config.population().declared()).total();
    int batch =
        update
            .privacy()
            .map(privacy -> (int) Math.max(1, Math.round(privacy.rate() * examples / holders)))
            .orElse(parts.experiment().batchSize());
    Rounds rounds = config.rounds();
    if (rounds.localSteps() > 1) {
      return new ExactEpoch(
          Math.max(1L, examples / holders) * participation.workers(),
          (long) batch * rounds.localSteps() * rounds.participants());
    }
    // An asynchronous server asks all workers, and takes only a buffer of them
    Participation taken = config.arrivals().isPresent() ? new Windows(config) : participation;
    long steps = taken.steps(StepsPerEpoch.of(examples, holders, batch));
    return () -> steps;
  }

  @Override
  public long steps() {
    return epoch.get().steps();
  }

  @Override
  public long stepsFor(long epochs) {
    return epoch.get().stepsFor(epochs);
  }

  @Override
  public double epochsAt(long step) {
    return epoch.get().epochsAt(step);
  }

  /** A warning if more workers attack than are declared. */
  public Optional<String> undeclaredWarning() {
    WorkerRoles roles = parts.config().population();
    if (roles.faulty().size() <= roles.declared()) {
      return Optional.empty();
    }
    return Optional.of(
        "the run has more liars (%d) than the rule is told to withstand (--f %d)"
            .formatted(roles.faulty().size(), roles.declared()));
  }

  /** A warning if no worker has enough examples for a batch. */
  public Optional<String> repeatsWarning() {
    int batch = parts.experiment().batchSize();
    int computing = settings.count() - settings.silent().size();
    if (update.privacy().isPresent() || batch <= parts.experiment().train().size() / computing) {
      // Some worker has at least the mean, and assigning millions of examples would take long
      return Optional.empty();
    }
    int most =
        assignments().byWorker().values().stream()
            .mapToInt(one -> ShardedDataset.examples(parts.experiment().train(), one.shard()))
            .max()
            .orElse(0);
    return batch <= most
        ? Optional.empty()
        : Optional.of(
            "batch-size %d: no %s has more than %d examples, so they repeat within a batch; take a smaller one"
                .formatted(batch, settings.batches().isEmpty() ? "worker" : "batch's share", most));
  }
}
