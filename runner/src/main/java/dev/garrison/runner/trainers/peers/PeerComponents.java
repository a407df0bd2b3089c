package dev.garrison.runner.trainers.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.hash.Hashing;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.gossip.AgreementMethod;
import dev.garrison.aggregators.gossip.CopyMethod;
import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.aggregators.gossip.LossMethod;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.LogicalWorkers;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.config.Paces;
import dev.garrison.runner.config.PeerConfig;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import dev.garrison.runner.transport.PeerRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The parts of a run without a server, built from its configuration. Building them finds every
 * mistake before the run writes anything. One thread.
 */
final class PeerComponents implements AutoCloseable {
  /** Options of runs that only a parameter server has. */
  private static final List<String> OTHERS =
      List.of(
          "aggregator",
          "pre-aggregators",
          "assignment",
          "audit",
          "optimizer",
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

  private static final int DEFAULT_INTERVAL = 8;

  final Experiment experiment;
  final WorkerSettings settings;
  final Network network;
  final Exchange exchange;
  final LocalTraining training;
  final Course course;
  final Paces paces;
  final LearningRate rate;
  private final PluginRegistry registry;
  private final RunConfig config;
  private final PeerOptions options;
  private final List<LocalTraining> judges = new ArrayList<>();
  private final Codec codec;
  private final Seed seed;
  private final Replica replica;
  private final int localSteps;

  /**
   * @throws UserException if the configuration is invalid
   */
  PeerComponents(TrainerParts parts, PeerOptions options) {
    this.options = options;
    config = parts.config();
    refuseOthers(config);
    registry = parts.registry();
    WorkerRoles population = config.population();
    seed = config.numerics().seed();
    localSteps = config.rounds().batches();
    experiment = parts.experiment();
    PeerAlgorithm algorithm =
        registry.create(
            PeerAlgorithm.KIND,
            options.algorithm(),
            Bindings.none()
                .with(PluginRegistry.class, registry)
                .with(Seed.class, seed.derive("algorithm")));
    PeerGraph graph =
        registry
            .create(Topology.KIND, options.graph(), Bindings.none())
            .connect(population.workers(), seed.derive("graph"));
    rate =
        registry.create(
            LearningRate.KIND,
            config.rounds().localLearningRate().orElse(config.learningRate()),
            Bindings.none().with(StepsPerEpoch.class, this::stepsPerEpoch));
    Optional<Attack> attack = config.attack().map(spec -> parts.attack("attack", spec));
    OptionalInt only =
        config.peers().map(peers -> OptionalInt.of(peers.node())).orElse(OptionalInt.empty());
    if (only.isEmpty()) {
      refuseDelays(attack);
      refuseDelays(config.localAttack().map(spec -> parts.attack("local-attack", spec)));
    }
    boolean local = attack.filter(LocalAttack.class::isInstance).isPresent();
    ImmutableSortedSet<Integer> silent =
        attack.isPresent() && !local ? population.byzantine() : ImmutableSortedSet.of();
    ImmutableSet<Integer> attacked = local ? population.byzantine() : population.local();
    if (only.isPresent() && !silent.isEmpty()) {
      throw UserException.option(
          "attack",
          "knows the models of all nodes, and with --peers nobody does; take one that a node runs by"
              + " itself, like noise");
    }
    network = Network.of(options, graph, algorithm, silent, attacked, only, population.declared());
    settings =
        new WorkerSettings(
            population.workers(),
            silent,
            attacked,
            local ? config.attack() : config.localAttack(),
            config.numerics().workerMomentum("sgd", 0),
            seed);
    paces = Paces.read(options.pace(), population.workers());
    refuseSlowing();
    Optional<Meetings> meetings = meetings(options, algorithm, graph);
    replica = parts.replica();
    if (replica.stateSize() > 0) {
      throw new UserException(
          "peer-to-peer: the model has running averages, which nodes do not exchange; take one without,"
              + " like norm:group");
    }
    boolean alone = algorithm instanceof AgreementMethod || algorithm instanceof LossMethod;
    if (alone && (localSteps > 1 || only.isPresent())) {
      throw new UserException(
          "algorithm: %s exchanges several times between two steps, which it does in one process and without --local-steps"
              .formatted(options.algorithm().name()));
    }
    codec = PeerCodec.of(registry, config.codec(), options.algorithm(), algorithm, network);
    // Last, since they have threads
    training = training(settings, only, options.replay());
    exchange =
        codec instanceof SparseCodec sparse
            ? new SparseExchange(exchange(algorithm), network, sparse, seed, replica.dimension())
            : exchange(algorithm);
    course =
        only.isPresent()
            ? node(parts, meetings)
            : new Timetable(
                training,
                exchange,
                attack.filter(all -> !local).map(all -> new Liars(all, network)),
                paces,
                meetings,
                localSteps,
                network.graph(),
                codec);
  }

  private LocalTraining training(WorkerSettings how, OptionalInt only, OptionalInt replay) {
    return new LocalTraining(
        LogicalWorkers.build(
            registry,
            experiment,
            how,
            replica.dimension(),
            id -> only.isEmpty() || only.getAsInt() == id),
        experiment,
        replica,
        Math.max(1, Runtime.getRuntime().availableProcessors() / config.numerics().workerThreads()),
        replay);
  }

  private Exchange exchange(PeerAlgorithm algorithm) {
    int dimension = replica.dimension();
    if (algorithm instanceof DualMethod method) {
      return new DualExchange(network, method, localSteps, dimension);
    } else if (algorithm instanceof AgreementMethod method) {
      return new AgreementExchange(network, method, dimension);
    } else if (algorithm instanceof CopyMethod method) {
      return new CopyExchange(network, method, dimension);
    } else if (algorithm instanceof LossMethod method) {
      return new LossExchange(network, method, judge(), dimension);
    }
    return new ModelExchange(network, (MixingRule) algorithm);
  }

  /** Tries out models on the nodes' batches, without a momentum or an attack that would notice. */
  private LocalTraining judge() {
    LocalTraining trial =
        training(
            new WorkerSettings(
                network.nodes(),
                network.silent(),
                ImmutableSet.of(),
                Optional.empty(),
                0,
                settings.seed()),
            OptionalInt.empty(),
            OptionalInt.empty());
    judges.add(trial);
    return trial;
  }

  /** The course of the one node in this process. */
  private Course node(TrainerParts parts, Optional<Meetings> meetings) {
    PeerConfig peers = config.peers().orElseThrow();
    int node = peers.node();
    Indices ids = network.graph().neighbours().get(node);
    PeerTalk talk;
    try {
      talk =
          new PeerTalk(
              parts
                  .transport()
                  .neighbours(
                      new PeerRun(
                          ids,
                          exchange.length(replica.dimension()),
                          codec,
                          agreement() + parts.experiment().schema().digest())),
              exchange,
              node,
              ids,
              seed);
    } catch (RuntimeException e) {
      training.close();
      throw e;
    }
    return meetings
        .<Course>map(
            some ->
                new NodeMeetings(
                    training, exchange, paces, some, localSteps, node, talk, peers.swapTimeout()))
        .orElseGet(
            () ->
                new NodeRounds(
                    training,
                    exchange,
                    paces,
                    localSteps,
                    node,
                    talk,
                    peers.swapTimeout(),
                    parts.stop()::isAsked));
  }

  /** Hash of the settings that nodes have to agree on. Their data may differ. */
  private String agreement() {
    String all =
        String.join(
            "\n",
            network.graph().toString(),
            options.algorithm().toString(),
            options.weights().toString(),
            Boolean.toString(options.lazy()),
            options.exchange().toString(),
            Integer.toString(localSteps),
            config.codec().toString(),
            Integer.toString(replica.dimension()),
            Long.toString(seed.value()));
    return Hashing.sha256().hashString(all, UTF_8).toString();
  }

  /** Refuses paces of nodes that do not train honestly, and of all others at once. */
  private void refuseSlowing() {
    for (int node = 0; node < network.nodes(); node++) {
      boolean honest = network.hasModel(node) && !network.attacked().contains(node);
      if (!honest && paces.units().get(node) > 1) {
        throw new UserException("pace: node %d is attacked; slow honest ones".formatted(node));
      }
    }
    if (network.honest().noneMatch(node -> paces.units().get(node) == 1)) {
      throw new UserException("pace: it slows all honest nodes; leave one out");
    }
  }

  private Optional<Meetings> meetings(
      PeerOptions options, PeerAlgorithm algorithm, PeerGraph graph) {
    if (options.interval().isPresent() && options.exchange() != Meetings.Kind.RANDOM) {
      throw new UserException("interval: goes with exchange:random");
    }
    if (options.exchange() != Meetings.Kind.ROUND
        && !(algorithm instanceof DualMethod || algorithm instanceof CopyMethod)
        && !(algorithm instanceof MixingRule rule && rule.hearsOneAtATime())) {
      throw new UserException(
          "exchange: %s compares a node's neighbours with each other, so it has to hear all at once; take exchange:round, or gossip, ss-clip with a tau, pdmm-isvr or admm-isvr"
              .formatted(options.algorithm().name()));
    }
    return switch (options.exchange()) {
      case ROUND -> Optional.empty();
      case SCHEDULE -> Optional.of(Meetings.scheduled(graph, localSteps));
      case RANDOM ->
          Optional.of(
              Meetings.drawn(
                  graph, options.interval().orElse(DEFAULT_INTERVAL), seed.derive("exchange")));
    };
  }

  private static void refuseOthers(RunConfig config) {
    for (String option : OTHERS) {
      if (config.options().has(option)) {
        throw UserException.option(
            option, "has no meaning with --trainer peer-to-peer; leave it out");
      }
    }
  }

  /** Refuses attacks that only take time, which is virtual here. */
  private static void refuseDelays(Optional<Attack> attack) {
    if (attack.isPresent()
        && attack.get() instanceof LocalAttack one
        && one.delay(0).compareTo(Duration.ZERO) > 0) {
      throw new UserException(
          "peer-to-peer: time is virtual, so an attack that answers late changes nothing; pace makes nodes"
              + " slow, or take silent");
    }
  }

  /** Which training examples each node has. */
  Assignments assignments() {
    return Assignments.of(experiment, settings);
  }

  /** Rounds per epoch. */
  long stepsPerEpoch() {
    Assignments assignments = assignments();
    return StepsPerEpoch.of(
        assignments.examples(),
        assignments.byWorker().size(),
        (long) experiment.batchSize() * localSteps);
  }

  @Override
  public void close() {
    course.close();
    judges.forEach(LocalTraining::close);
    training.close();
  }
}
