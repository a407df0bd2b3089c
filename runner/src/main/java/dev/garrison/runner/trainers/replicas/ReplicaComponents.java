package dev.garrison.runner.trainers.replicas;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.TrustedWorkers;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.asynchronous.Kardam;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import dev.garrison.runner.trainers.parts.Adversary;
import dev.garrison.runner.trainers.parts.Colluders;
import dev.garrison.runner.trainers.parts.ModelState;
import dev.garrison.runner.trainers.parts.ModelStates;
import dev.garrison.runner.trainers.parts.RunRules;
import dev.garrison.runner.trainers.parts.ServerGradient;
import dev.garrison.runner.trainers.parts.ServerView;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.trainers.server.Defence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The parts of a run with several servers, built from its configuration. Building them finds every
 * mistake before the run writes anything. One thread.
 */
final class ReplicaComponents implements AutoCloseable {
  final WorkerPlan plan;
  final LocalTraining training;

  /** Whose gradients each server takes, and whose models workers and servers do. */
  final Quorum gradients;

  final Quorum models;
  final Median median;

  /** What Byzantine workers send, and what lying servers tell; empty if there are none. */
  final Optional<Adversary> workersAdversary;

  final Optional<Adversary> serversAdversary;

  /** By id, for the servers that do not lie. */
  final List<ServerGraph> graphs;

  final List<ServerView> views;
  final List<Defence> defences;
  final ModelStates states;

  /** Of one server at a time. */
  final Optional<ServerGradient> serverGradient;

  /** The parts with a memory, by their names among the servers' state. */
  final Map<String, Stateful> stateful = new HashMap<>();

  /**
   * @throws UserException if the configuration is invalid
   */
  ReplicaComponents(TrainerParts parts, ReplicaOptions options) {
    RunConfig config = parts.config();
    Seed seed = config.numerics().seed();
    WorkerRoles population = config.population();
    int workers = population.workers();
    int declared = population.declared();
    if (workers < 3 * declared + 1) {
      throw UserException.option(
          Flags.NB_WORKERS.name(),
          workers,
          "servers that do not wait for the slowest need %d or more for f=%d; take more, or a smaller f"
              .formatted(3 * declared + 1, declared));
    }
    Cohort heard = new Cohort(workers - declared, declared);
    int honest = options.servers() - options.lying();
    views = Stream.generate(ServerView::new).limit(honest).toList();
    defences =
        IntStream.range(0, honest).mapToObj(server -> defence(parts, heard, server)).toList();
    IntStream.range(0, honest)
        .forEach(server ->
            defences.get(server).parts().forEach((name, part) -> register(server, name, part)));
    plan = new WorkerPlan(parts, Participation.of(config));
    workersAdversary = plan.adversary(heard, () -> knownDefence(parts, heard), new Float32());
    Cohort servers = new Cohort(options.quorum(), options.declared());
    median = new Median(servers, Weights.equal());
    ImmutableSortedSet<Integer> liars = ContiguousSet.closedOpen(honest, options.servers());
    // These rows are the servers', so their ids name no worker.
    NoteSink serverNotes =
        (name, server, value) ->
            parts.notes().ofPlugins().add("server-attack/" + name, NoteSink.NO_WORKER, value);
    serversAdversary =
        options
            .attack()
            .map(spec ->
                new Adversary(
                        colluding(parts.attack("trainer", spec)),
                        Colluders.always(liars),
                        servers,
                        new KnownDefence(median),
                        new Float32())
                    .within(AttackWindow.of(parts.registry(), spec))
                    .notingTo(serverNotes));
    gradients =
        new Quorum(workers, heard.n(), population.byzantine(), seed.derive("first gradients"));
    models = new Quorum(options.servers(), options.quorum(), liars, seed.derive("first models"));
    states =
        ModelStates.of(
            IntStream.range(0, honest),
            server -> true,
            () -> ModelState.of(parts, heard, Weights.equal()));
    serverGradient = ServerGradient.of(parts);
    int threads = config.numerics().workerThreads();
    graphs =
        IntStream.range(0, honest)
            .mapToObj(
                server -> new ServerGraph(plan.optimizer(), parts.replica().dimension(), threads))
            .toList();
    for (int server = 0; server < honest; server++) {
      views.get(server).attach(graphs.get(server), plan.learningRate(), serverGradient);
    }
    training = plan.training(id -> true, OptionalInt.empty());
  }

  private Defence defence(TrainerParts parts, Cohort heard, int server) {
    RunConfig config = parts.config();
    Seed seed = config.numerics().seed().derive("aggregator", server);
    RuleContext context =
        RunRules.context(parts.registry(), config, heard)
            .with(Seed.class, seed)
            .with(Copies.class, parts.copies())
            .withRanges(parts.ranges())
            .withTrustedGradient(views.get(server))
            .withParameters(views.get(server));
    if (config.population().trusted().isEmpty()) {
      context =
          context.with(TrustedWorkers.class, TrustedWorkers.of(config.population().workers(), 0));
    }
    return Defence.build(config, context, seed);
  }

  private void register(int server, String name, Object part) {
    if (part instanceof Kardam) {
      throw Flags.PRE_AGGREGATORS.refusal(
          "kardam must know the model behind each gradient, and a replicated server does not;"
              + " take another");
    }
    if (part instanceof Stateful memory) {
      stateful.put((name.equals("aggregator") ? "rule" : name + "-") + server, memory);
    }
  }

  /** The first server's. Only one with a memory is copied for an attack's trials. */
  private KnownDefence knownDefence(TrainerParts parts, Cohort heard) {
    Aggregator first = defences.get(0).rehearsed();
    KnownDefence itself = new KnownDefence(first);
    return itself.mayBeRun()
        ? itself
        : new KnownDefence(first, () -> defence(parts, heard, 0).rehearsed());
  }

  private static ColludingAttack colluding(Attack attack) {
    if (attack instanceof ColludingAttack forging) {
      return forging;
    }
    throw Flags.TRAINER.refusal("does not forge what several send; take another attack");
  }

  @Override
  public void close() {
    training.close();
    graphs.forEach(ServerGraph::close);
    serverGradient.ifPresent(ServerGradient::close);
  }
}
