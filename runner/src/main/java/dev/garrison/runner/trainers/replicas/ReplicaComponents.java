package dev.garrison.runner.trainers.replicas;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.TrustedWorkers;
import dev.garrison.aggregators.Weights;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.LogicalWorkers;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The parts of a run with several servers, built from its configuration. Building them finds every
 * mistake before the run writes anything. One thread.
 */
final class ReplicaComponents implements AutoCloseable {
  /** Options of runs with a single server. */
  private static final List<String> OTHERS =
      List.of(
          "pre-aggregators",
          "assignment",
          "audit",
          "codec",
          "local-steps",
          "max-wait",
          "participation",
          "resync",
          "server",
          "state-aggregator",
          "step-timeout",
          "transport",
          "trusted-examples",
          "trusted-workers",
          "weights",
          "byzantine-placement");

  final Optimizer optimizer;
  final LearningRate rate;
  final WorkerSettings settings;
  final LocalTraining training;

  /** Whose gradients each server takes, and whose models workers and servers do. */
  final Quorum gradients;

  final Quorum models;
  final Median median;

  /** What Byzantine workers send, and what lying servers tell; empty if there are none. */
  final Optional<Forger> workersForger;

  final Optional<Forger> serversForger;

  /** By id, for the servers that do not lie. */
  final ImmutableList<ServerGraph> graphs;

  final ImmutableList<Aggregator> rules;
  private final TrainerParts parts;
  private final RunConfig config;
  private final Seed seed;

  /**
   * @throws UserException if the configuration is invalid
   */
  ReplicaComponents(TrainerParts parts, ReplicaOptions options) {
    this.parts = parts;
    config = parts.config();
    for (String option : OTHERS) {
      if (config.options().has(option)) {
        throw UserException.option(
            option, "has no meaning with --trainer replicated-servers; leave it out");
      }
    }
    seed = config.numerics().seed();
    WorkerRoles population = config.population();
    int workers = population.workers();
    int declared = population.declared();
    if (workers < 3 * declared + 1) {
      throw UserException.option(
          "nb-workers",
          workers,
          "servers that do not wait for the slowest need %d or more for f=%d; take more, or a smaller f"
              .formatted(3 * declared + 1, declared));
    }
    Cohort heard = new Cohort(workers - declared, declared);
    int honest = options.servers() - options.lying();
    rules =
        IntStream.range(0, honest)
            .mapToObj(server -> rule(heard, server))
            .collect(ImmutableList.toImmutableList());
    PluginRegistry registry = parts.registry();
    optimizer = registry.create(Optimizer.KIND, config.optimizer(), Bindings.none());
    rate =
        registry.create(
            LearningRate.KIND,
            config.learningRate(),
            Bindings.none().with(StepsPerEpoch.class, this::stepsPerEpoch));
    Optional<Attack> attack = config.attack().map(spec -> parts.attack("attack", spec));
    boolean local = attack.filter(LocalAttack.class::isInstance).isPresent();
    workersForger =
        colluding("attack", attack.filter(all -> !local))
            .map(all -> new Forger(all, population.byzantine(), heard, rules.get(0)));
    Cohort servers = new Cohort(options.quorum(), options.declared());
    median = new Median(servers, Weights.equal());
    ImmutableSortedSet<Integer> liars =
        IntStream.range(honest, options.servers())
            .boxed()
            .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
    serversForger =
        colluding("trainer", options.attack().map(spec -> parts.attack("trainer", spec)))
            .map(all -> new Forger(all, liars, servers, median));
    gradients =
        new Quorum(workers, heard.n(), population.byzantine(), seed.derive("first gradients"));
    models = new Quorum(options.servers(), options.quorum(), liars, seed.derive("first models"));
    settings =
        new WorkerSettings(
            workers,
            workersForger.isPresent() ? population.byzantine() : ImmutableSet.of(),
            local ? population.byzantine() : population.local(),
            local ? config.attack() : config.localAttack(),
            config.numerics().workerMomentum(config.optimizer().name(), optimizer.workerMomentum()),
            seed);
    Replica replica = parts.replica();
    if (replica.stateSize() > 0) {
      throw new UserException(
          "replicated-servers: the model has running averages, which servers do not exchange; take one"
              + " without, like norm:group");
    }
    int threads = config.numerics().workerThreads();
    graphs =
        IntStream.range(0, honest)
            .mapToObj(server -> new ServerGraph(optimizer, replica.dimension(), threads))
            .collect(ImmutableList.toImmutableList());
    training =
        new LocalTraining(
            LogicalWorkers.build(
                registry, parts.experiment(), settings, replica.dimension(), id -> true),
            parts.experiment(),
            replica,
            Math.max(1, Runtime.getRuntime().availableProcessors() / threads),
            OptionalInt.empty());
  }

  private Aggregator rule(Cohort heard, int server) {
    try {
      return parts
          .registry()
          .create(
              Aggregator.KIND,
              config.aggregator(),
              Bindings.none()
                  .with(Cohort.class, heard)
                  .with(Seed.class, seed.derive("aggregator", server))
                  .with(Weights.class, Weights.equal())
                  .with(TrustedWorkers.class, TrustedWorkers.of(config.population().workers(), 0))
                  .with(PluginRegistry.class, parts.registry()));
    } catch (UserException e) {
      throw e.inOption("aggregator");
    }
  }

  private static Optional<ColludingAttack> colluding(String option, Optional<Attack> attack) {
    if (attack.isPresent() && !(attack.get() instanceof ColludingAttack)) {
      throw UserException.option(option, "does not forge what several send; take another attack");
    }
    return attack.map(ColludingAttack.class::cast);
  }

  /** Which training examples each worker has. */
  Assignments assignments() {
    return Assignments.of(parts.experiment(), settings);
  }

  /** Steps per epoch. */
  long stepsPerEpoch() {
    Assignments all = assignments();
    return StepsPerEpoch.of(all.examples(), all.byWorker().size(), parts.experiment().batchSize());
  }

  @Override
  public void close() {
    training.close();
    graphs.forEach(ServerGraph::close);
  }
}
