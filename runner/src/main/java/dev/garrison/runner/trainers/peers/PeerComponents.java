package dev.garrison.runner.trainers.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.hash.Hashing;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.gossip.AgreementMethod;
import dev.garrison.aggregators.gossip.CopyMethod;
import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.aggregators.gossip.GraphMemory;
import dev.garrison.aggregators.gossip.LossMethod;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.PeerAlgorithm;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.gossip.Topology;
import dev.garrison.aggregators.gossip.rules.Robust;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.core.Bindings;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginChecks;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.config.Paces;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.PeerConfig;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import dev.garrison.runner.trainers.parts.ModelState;
import dev.garrison.runner.trainers.parts.ModelStates;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.transport.PeerRun;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The parts of a run without a server, built from its configuration. Building them finds every
 * mistake before the run writes anything. One thread.
 */
final class PeerComponents implements AutoCloseable {

  private static final int DEFAULT_INTERVAL = 8;

  final Experiment experiment;
  final WorkerPlan plan;
  final Optional<Liars> liars;
  final ModelStates states;
  final Network network;
  final Exchange exchange;
  final LocalTraining training;
  final Course course;
  final Paces paces;
  final LearningRate rate;
  private final PluginRegistry registry;
  private final RunConfig config;
  private final PeerOptions options;

  private final Codec codec;
  private final Seed seed;
  private final Replica replica;
  private final int localSteps;
  private Optional<LocalTraining> judges = Optional.empty();

  /**
   * @throws UserException if the configuration is invalid
   */
  PeerComponents(TrainerParts parts, PeerOptions options) {
    this.options = options;
    config = parts.config();
    registry =
        parts.registry().providing(Bindings.none().with(ParameterRanges.class, parts.ranges()));
    WorkerRoles population = config.population();
    seed = config.numerics().seed();
    localSteps = config.rounds().batches();
    plan = new WorkerPlan(parts, Participation.of(config));
    WorkerSettings settings = plan.settings();
    experiment = parts.experiment();
    PeerAlgorithm named =
        PluginChecks.create(
            registry,
            PeerAlgorithm.KIND,
            options.algorithm(),
            Bindings.none()
                .with(PluginRegistry.class, registry)
                .with(Seed.class, seed.derive("algorithm")));
    PeerAlgorithm algorithm = PreAggregatedMixing.around(named, registry, config);
    OptionalInt only =
        config.peers().map(peers -> OptionalInt.of(peers.node())).orElse(OptionalInt.empty());
    long models = only.isPresent() ? 1 : population.workers() - settings.silent().size();
    GraphMemory.check(population.workers(), 0, models * parts.replica().dimension());
    PeerGraph graph =
        registry
            .create(Topology.KIND, options.graph(), Bindings.none())
            .connect(population.workers(), seed.derive("graph"));
    rate = plan.localRate().orElse(plan.learningRate());
    if (only.isEmpty() && plan.delays()) {
      throw new UserException(
          "peer-to-peer: time is virtual, so an attack that answers late changes nothing; pace makes nodes"
              + " slow, or take silent");
    }
    ImmutableSortedSet<Integer> silent = ImmutableSortedSet.copyOf(settings.silent());
    if (only.isPresent() && !silent.isEmpty()) {
      throw Flags.ATTACK.refusal(
          "knows the models of all nodes, and with --peers nobody does; take one that a node runs by"
              + " itself, like noise");
    }
    network =
        Network.of(
            options, graph, algorithm, silent, settings.attacked(), only, population.declared());
    tryRule(named instanceof AgreementMethod method ? method.rule() : named);
    paces = Paces.read(options.pace(), population.workers());
    refuseSlowing();
    Optional<Meetings> meetings = meetings(options, algorithm, graph);
    replica = parts.replica();
    states =
        ModelStates.of(
            network.computing(),
            node -> only.isPresent() || network.isHonest(node),
            this::ownStatistics);
    boolean alone = algorithm instanceof AgreementMethod || algorithm instanceof LossMethod;
    if (alone && (localSteps > 1 || only.isPresent())) {
      throw new UserException(
          "algorithm: %s exchanges several times between two steps, which it does in one process and without --local-steps"
              .formatted(options.algorithm().name()));
    }
    if (config.isPrivate() && algorithm instanceof LossMethod) {
      throw Flags.PRIVACY.refusal(
          "does not cover %s, which compares losses without noise; take another algorithm"
              .formatted(options.algorithm().name()));
    } else if (config.isPrivate() && options.replay().isPresent()) {
      throw Flags.PRIVACY.refusal(
          "does not cover replay, which repeats samples and noise; leave it out");
    }
    codec = PeerCodec.of(parts, options.algorithm(), named, network);
    // Last, since they have threads
    training = plan.training(id -> only.orElse(id) == id, options.replay());
    training.reportStatisticsTo(
        (values, node) -> states.get(node).ifPresent(own -> own.update(Proposals.of(values))));
    exchange =
        codec instanceof SparseCodec sparse
            ? new SparseExchange(exchange(algorithm), network, sparse, seed, replica.dimension())
            : exchange(algorithm);
    NoteSink attackNotes = NoteSink.ofPeers(parts.registry());
    liars =
        plan.forgingAttack().map(all -> new Liars(all, plan.forgingWindow(), network, attackNotes));
    course =
        only.isPresent()
            ? node(parts, meetings)
            : new Timetable(
                training, exchange, liars, paces, meetings, localSteps, network.graph(), codec);
  }

  /** Nodes build a server's rule only when they mix, so a mistake in it would show too late. */
  private void tryRule(PeerAlgorithm mixing) {
    if (mixing instanceof Robust robust) {
      network
          .counted()
          .mapToObj(node -> new Cohort(network.graph().degree(node) + 1, network.bounds()[node]))
          .distinct()
          .filter(cohort -> robust.stands(cohort.n() - 1, cohort.f()))
          .forEach(cohort ->
              RuleContext.of(registry, cohort, seed).withTrustedWorkers(0).rule(robust.inner()));
    }
  }

  /** A node's running averages follow its own batches, so no neighbour can poison them. */
  private Optional<ModelState> ownStatistics() {
    return replica.stateSize() == 0
        ? Optional.empty()
        : Optional.of(
            new ModelState(
                new Average(new Cohort(1, 0), Weights.equal()),
                replica.initialState(),
                replica.stateDecay()));
  }

  private Exchange exchange(PeerAlgorithm algorithm) {
    int dimension = replica.dimension();
    return switch (algorithm) {
      case DualMethod method -> new DualExchange(network, method, localSteps, dimension);
      case AgreementMethod method -> new AgreementExchange(network, method, dimension);
      case CopyMethod method -> new CopyExchange(network, method, dimension);
      case LossMethod method -> {
        judges = Optional.of(plan.judges());
        yield new LossExchange(network, method, judges.get(), dimension);
      }
      case MixingRule rule -> new ModelExchange(network, rule);
    };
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
    Duration patience = peers.swapTimeout();
    if (meetings.isPresent()) {
      return new NodeMeetings(
          training, exchange, paces, meetings.get(), localSteps, node, talk, patience);
    }
    NodeRounds.Work work =
        (round, models, step) ->
            training.steps(paces, round * localSteps, (round + 1) * localSteps, models, step);
    return new NodeRounds(
        work,
        exchange,
        localSteps,
        node,
        talk,
        patience,
        parts.stop()::isAsked,
        Ticker.systemTicker());
  }

  /** Hash of the settings that nodes have to agree on. Their data may differ. */
  private String agreement() {
    String all =
        String.join(
            "\n",
            network.graph().toString(),
            options.algorithm() + Joiner.on(' ').join(config.preAggregators()),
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
      if (!network.isHonest(node) && paces.units().get(node) > 1) {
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
    if (options.exchange() != Meetings.Kind.ROUND && !config.preAggregators().isEmpty()) {
      throw Flags.PRE_AGGREGATORS.refusal(
          "a node has to hear all neighbours at once; take exchange:round");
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

  @Override
  public void close() {
    course.close();
    judges.ifPresent(LocalTraining::close);
    training.close();
  }
}
