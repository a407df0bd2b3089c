package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableSet;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.pools.RestoringPool;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.Rounds;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.defence.ExactComparisons;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.Adversary;
import dev.garrison.runner.trainers.parts.ModelState;
import dev.garrison.runner.trainers.parts.ServerGradient;
import dev.garrison.runner.trainers.parts.ServerView;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.runner.transport.Transport;
import dev.garrison.runner.transport.TransportRun;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The parts of a parameter server and its workers, built from a run's configuration. Building them
 * finds every mistake in the configuration before the run writes anything. One thread.
 */
final class ServerComponents implements AutoCloseable {
  final WorkerPlan plan;
  final Experiment experiment;
  final ChosenCodec codec;
  final Optional<SparseRows> sparse;
  final Defence defence;

  /** The same for the workers that audits leave in the run. */
  final DefenceInUse inUse;

  /** Checks workers by others, if that is asked for. */
  final Optional<Audit> audit;

  final Participation participation;
  final WorkerSettings settings;
  final Replica replica;

  /** Holds the proposals, the momenta, the aggregate and the optimizer's vectors. */
  final RowSpace space;

  final Optional<ServerGradient> serverGradient;
  final ServerView view;
  final WorkerPool pool;
  final WorkerResets resets;
  final IdleWorkers idle;

  /** The pool without any wrapper, if its workers are elsewhere. */
  final Optional<RestoringPool> remote;

  final ServerGraph graph;

  /** The model's running averages, if it has any. {@link Unfreezing} may replace them. */
  Optional<ModelState> state;

  final Optional<Adversary> adversary;

  /** A warning, if the run may not fit into memory. */
  final Optional<String> memoryWarning;

  /** Present if the defence compares the bits of different workers. */
  final Optional<Roundings> comparedCopies;

  final Rounds rounds;
  private final Transport transport;
  private final TransportRun run;
  private final Set<Integer> vacated = new HashSet<>();
  private Weights weightsInUse;

  /**
   * Builds the parts in phases. The cheap checks come first, and the workers are reached last.
   *
   * @param parts closed by the caller, after this
   * @throws dev.garrison.core.UserException if the configuration is invalid
   */
  ServerComponents(TrainerParts parts) {
    RunConfig config = parts.sending();
    transport = parts.transport();
    rounds = config.rounds();
    CheckedServer checked = CheckedServer.check(parts);
    Cohort cohort = checked.cohort();
    view = checked.view();
    participation = checked.participation();
    codec = checked.codec();

    // What depends on the data
    plan = new WorkerPlan(parts, participation);
    settings = plan.settings();
    experiment = parts.experiment();
    Audit.checkConditions(
        config, parts.copies(), plan.forgingAttack().isPresent(), settings.momentum());
    Weights weights =
        rounds.weighted() ? ClaimedWeights.first(parts, plan, rounds, cohort) : Weights.equal();
    weightsInUse = weights;
    Supplier<Defence> newDefence = () -> CheckedServer.defence(parts, view, cohort, weights);
    defence = checked.unweighted().orElseGet(newDefence);
    if (rounds.weighted()) {
      defence.check(parts.registry(), config);
    }
    Supplier<KnownDefence> known =
        () -> new KnownDefence(defence.rehearsed(), () -> newDefence.get().rehearsed());
    adversary = plan.adversary(cohort, known, codec.codec());

    // The model, and what is as large as the model
    replica = parts.replica();
    space = RowPlacement.choose(parts, plan, codec.codec());
    plan.showModelToColluders();
    adversary.ifPresent(colluders -> colluders.know(parts.colludersModel()));
    sparse =
        codec.codec() instanceof SparseCodec some
            ? Optional.of(new SparseRows(some, parts, defence))
            : Optional.empty();
    state = ModelState.of(parts, cohort, parts.config().isFederated() ? Weights.equal() : weights);
    memoryWarning = MemoryNeed.check(parts, plan, codec.codec(), defence.pipeline(), space);
    serverGradient = ServerGradient.of(parts);

    // The workers
    ConnectedServer connected = ConnectedServer.connect(parts, codec, plan, defence, space);
    run = connected.run();

    pool = StaleWorkers.around(connected.pool(), config);
    remote = connected.pool() instanceof RestoringPool own ? Optional.of(own) : Optional.empty();
    resets = new WorkerResets(connected.pool(), parts.copies().workers(), parts.notes());
    idle = new IdleWorkers(parts.config(), connected.pool(), this::attacksLocally);
    comparedCopies = comparedCopies(parts.registry(), config);
    audit = audit(config);
    inUse =
        new DefenceInUse(
            defence,
            fewer -> successor(parts, fewer, weights),
            () -> audit.map(some -> some.excluded().size()).orElse(0));
    if (connected.pool() instanceof SeatedPool seats) {
      follow(seats, parts, cohort);
    }
    graph =
        new ServerGraph(
            plan.optimizer(), replica.dimension(), config.numerics().workerThreads(), space);
    view.attach(graph, plan.learningRate(), serverGradient);
  }

  /** Whether a worker runs a simulated local attack. */
  boolean attacksLocally(int worker) {
    return settings.attacked().contains(worker) || experiment.attackOn(worker).isPresent();
  }

  private Optional<Roundings> comparedCopies(PluginRegistry registry, RunConfig config) {
    boolean comparesBits =
        ExactComparisons.vote(registry, config.preAggregators())
            || ExactComparisons.decodes(registry, config.aggregator());
    if (!comparesBits) {
      return Optional.empty();
    }
    return Optional.of(
        new Roundings(
            pool,
            config.population().workers(),
            "decode, or a vote without a tolerance, may count its honest workers among the f faulty ones"));
  }

  private Optional<Audit> audit(RunConfig config) {
    if (!config.audit().isOn()) {
      return Optional.empty();
    }
    WorkerRoles population = config.population();
    return Optional.of(
        new Audit(
            pool,
            population.workers(),
            config.audit(),
            population.declared(),
            this::spares,
            config.numerics().seed()));
  }

  /** Keeps the rules in step with who holds the seats, and what they claim. */
  private void follow(SeatedPool seats, TrainerParts parts, Cohort cohort) {
    seats.whenVacated(seat -> {
      inUse.forget(seat);
      resets.forget(seat);
      idle.forget(seat);
      vacated.add(seat);
      state.ifPresent(averages -> averages.forget(seat));
    });
    rounds
        .weightCap()
        .ifPresent(cap ->
            ClaimedWeights.follow(
                seats,
                cap,
                cohort,
                weights -> {
                  weightsInUse = weights;
                  inUse.replace(successor(parts, cohort, weights));
                }));
  }

  private boolean spares(int workers) {
    return inUse.spares(workers);
  }

  /** Builds a defence that goes on from the declared state of the one in use. */
  private Defence successor(TrainerParts parts, Cohort cohort, Weights weights) {
    parts.checks().markRebuilt();
    return CheckedServer.defence(parts, view, cohort, weights);
  }

  /** The transport's evaluator of the model, see {@link Transport#evaluator}. */
  Evaluator evaluator(Evaluator here) {
    return transport.evaluator(run, here);
  }

  @Override
  public void close() {
    pool.close();
    graph.close();
    serverGradient.ifPresent(ServerGradient::close);
  }

  /** The workers' weights at the latest step. */
  Weights weightsInUse() {
    return weightsInUse;
  }

  /** The seats that sites have lost since the last call. */
  Set<Integer> takeVacatedSeats() {
    Set<Integer> taken = ImmutableSet.copyOf(vacated);
    vacated.clear();
    return taken;
  }
}
