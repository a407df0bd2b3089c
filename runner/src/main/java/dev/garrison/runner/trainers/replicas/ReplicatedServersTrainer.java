package dev.garrison.runner.trainers.replicas;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Ledger;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.StateNames;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Supports;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.PhaseTimes;
import dev.garrison.runner.trainers.StepListener;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import dev.garrison.runner.trainers.local.MeanModel;
import dev.garrison.runner.trainers.parts.Adversary;
import dev.garrison.runner.trainers.parts.LocalTrainer;
import dev.garrison.runner.trainers.parts.RunRules;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.trainers.server.Defence;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Trains with several parameter servers, some of which may lie, as some workers may. Nobody waits
 * for everybody: a worker takes the coordinate-wise median of the first models, and computes a
 * gradient there; a server applies its rule to the first gradients; now and then servers take the
 * median of the first models too. The run's model is the mean of the honest servers'. In one
 * process, to the bit.
 */
@Plugin(
    name = "replicated-servers",
    summary = "several parameter servers, some of which may be Byzantine",
    paper =
        "El-Mhamdi et al. 2020, Genuinely Distributed Byzantine Machine Learning, PODC; Guerraoui et al. 2021, Garfield, DSN")
@Supports({
  Feature.SERVER_RULE,
  Feature.PRE_AGGREGATORS,
  Feature.MODEL_STATE,
  Feature.TRUST,
  Feature.WORKER_CLIP,
  Feature.PRIVACY
})
public final class ReplicatedServersTrainer extends LocalTrainer {
  private static final Logger LOG = LogManager.getLogger();

  private final TrainerParts run;
  private final ReplicaOptions options;
  private final ReplicaComponents parts;

  /** The servers' models by id; those of lying ones hold what they last told. */
  private final float[][] models;

  /** What each worker computes at, and what it sends. */
  private final float[][] seen;

  private final float[][] rows;

  /** What each worker reports for the running averages. */
  private final float[][] statistics;

  /** Room for a server's aggregate, and for what honest servers agree on. */
  private final float[] aggregate;

  private final float[][] next;
  private final MeanModel mean;
  private boolean hasSkipped;

  /**
   * Builds workers and servers.
   *
   * @throws UserException if the configuration is invalid
   */
  public ReplicatedServersTrainer(TrainerParts run, @ArgGroup ReplicaOptions options) {
    this.run = run;
    this.options = options;
    this.parts = new ReplicaComponents(run, options);
    int workers = run.config().population().workers();
    int dimension = run.replica().dimension();
    this.models = new float[options.servers()][dimension];
    this.seen = new float[workers][dimension];
    this.rows = new float[workers][dimension];
    this.aggregate = new float[dimension];
    this.next = new float[parts.graphs.size()][dimension];
    this.mean = new MeanModel(dimension, parts.states::join);
    this.statistics = new float[workers][];
    parts.training.reportStatisticsTo((values, worker) -> statistics[worker] = values);
    saveAs(Checkpoint.MODEL_STATE, parts.states);
    saveAs("training", parts.training);
    parts.workersAdversary.ifPresent(adversary -> saveAttackAs("attack", adversary));
    parts.serversAdversary.ifPresent(adversary -> saveAttackAs("server-attack", adversary));
  }

  @Override
  public void initialize(float[] parameters) {
    parts.graphs.forEach(graph -> graph.initialize(parameters));
    Arrays.setAll(models, server -> parameters.clone());
    renewMean();
  }

  @Override
  public void initializeTrained(float[] parameters, float[] averages) {
    parts.states.startFrom(averages);
    initialize(parameters);
  }

  @Override
  public void restore(Checkpoint checkpoint, boolean withChanges) {
    Map<String, float[]> saved = checkpoint.arraysUnder("servers");
    for (int server = 0; server < models.length; server++) {
      float[] model = saved.get("model" + server);
      if (model == null || model.length != models[server].length) {
        throw new IllegalArgumentException("the model of server " + server + " is missing");
      }
      models[server] = model;
    }
    for (int server = 0; server < parts.graphs.size(); server++) {
      ImmutableSortedMap.Builder<String, Parameters> slots = ImmutableSortedMap.naturalOrder();
      StateNames.unprefix("slots" + server, saved)
          .forEach((name, values) -> slots.put(name, Parameters.copyOf(values)));
      set(server, slots.build());
    }
    parts.stateful.forEach((name, part) -> part.restore(StateNames.unprefix(name, saved)));
    super.restore(checkpoint, withChanges);
    renewMean();
  }

  /** Gives a server its model, and slots that are closed here. */
  private void set(int server, Map<String, Parameters> slots) {
    try (Parameters model = Parameters.copyOf(models[server])) {
      parts.graphs.get(server).restore(model, slots);
    } finally {
      slots.values().forEach(Parameters::close);
    }
  }

  @Override
  public boolean advance(StepListener listener) {
    long start = beginStep();
    parts.views.forEach(view -> view.beginStep(step));
    tellWorkers();
    ImmutableSortedMap<Integer, LocalTraining.Done> done =
        parts.training.step(
            step,
            seen,
            (worker, model, gradient) ->
                System.arraycopy(gradient, 0, rows[worker], 0, gradient.length));
    int[] honest =
        done.entrySet().stream()
            .filter(entry -> entry.getValue().sends())
            .mapToInt(Map.Entry::getKey)
            .toArray();
    Set<Integer> silent = Maps.filterValues(done, what -> !what.sends()).keySet();
    long computed = System.nanoTime();
    long runsBefore = defenceRuns();
    parts.workersAdversary.ifPresent(adversary -> forge(adversary, honest));
    long forged = System.nanoTime();
    float rate = parts.plan.learningRate().at(step);
    boolean applied = false;
    for (int server = 0; server < parts.graphs.size(); server++) {
      applied |= update(server, silent, rate);
    }
    if ((step + 1) % options.gather() == 0) {
      gather();
    }
    renewMean();
    long end = System.nanoTime();
    long total = endStep(end);
    return listener.accept(
        new StepReport(
            step,
            Maps.filterKeys(done, id -> !parts.plan.settings().attacked().contains(id))
                .values()
                .stream()
                .mapToDouble(LocalTraining.Done::loss)
                .average()
                .orElse(Double.NaN),
            rate,
            mean.moved(),
            rows.length,
            Attendance.ALL,
            !applied,
            defenceRuns() - runsBefore,
            new PhaseTimes(computed - start, forged - computed, end - forged, 0, 0, total),
            ImmutableList.of(),
            TrafficCounts.NONE),
        this::distances);
  }

  /** Each worker takes the median of the first models that come. */
  private void tellWorkers() {
    int[] honest = IntStream.range(0, parts.graphs.size()).toArray();
    parts.serversAdversary.ifPresent(all -> all.forge(step, honest, models));
    for (int worker = 0; worker < seen.length; worker++) {
      median(parts.models.at(step, worker, -1, Set.of()), seen[worker]);
    }
  }

  private void median(int[] servers, float[] out) {
    RuleCalls.aggregate(parts.median, select(servers, models), out);
  }

  private Proposals select(int[] ids, float[][] byId) {
    return new Proposals(
        step, ids, Arrays.stream(ids).mapToObj(id -> byId[id]).toArray(float[][]::new));
  }

  /** Colluders try their rows on the first server, and report an honest worker's statistics. */
  private void forge(Adversary adversary, int[] honest) {
    computeOwnGradient(0);
    adversary.forge(step, honest, rows);
    parts.plan.settings().silent().forEach(id -> statistics[id] = statistics[honest[0]]);
  }

  private long defenceRuns() {
    return parts.workersAdversary.map(Adversary::defenceRuns).orElse(0L);
  }

  private void computeOwnGradient(int server) {
    if (parts.serverGradient.isPresent()) {
      try (Parameters model = parts.graphs.get(server).current()) {
        parts.serverGradient.get().computeAt(step, model, LocalWork.GRADIENT);
      }
    }
  }

  /** A server applies its defence to the first gradients that come; false if these are too few. */
  private boolean update(int server, Set<Integer> silent, float rate) {
    int[] there = parts.gradients.at(step, server, -1, silent);
    Proposals first = select(there, rows).notingTo(run.notes().ofPlugins());
    Defence defence = parts.defences.get(server);
    computeOwnGradient(server);
    try {
      RuleCalls.aggregate(defence.pipeline(), first, aggregate);
    } catch (NotEnoughProposalsException e) {
      if (!hasSkipped) {
        LOG.warn(
            "server {} skips step {}, and more may follow: {}", server, step + 1, e.getMessage());
      }
      hasSkipped = true;
      return false;
    }
    Set<Integer> excluded = Set.copyOf(Ints.asList(first.excludedWorkers()));
    defence.ledger().ifPresent(ledger -> ledger.note(excluded, Set.of(), Set.of()));
    parts.states.get(server).ifPresent(state -> state.update(select(there, statistics)));
    float scaled = rate * parts.plan.optimizer().rateFactor(there.length);
    try (Parameters updated = parts.graphs.get(server).apply(aggregate, scaled, step + 1)) {
      updated.copyTo(models[server]);
    }
    return true;
  }

  /** Servers take the median of the first models, each with its own among them. */
  private void gather() {
    int[] honest = IntStream.range(0, parts.graphs.size()).toArray();
    parts.serversAdversary.ifPresent(all -> all.forge(step, honest, models));
    for (int server : honest) {
      median(parts.models.at(step, seen.length + server, server, Set.of()), next[server]);
    }
    for (int server : honest) {
      float[] old = models[server];
      models[server] = next[server];
      next[server] = old;
      try (Parameters model = Parameters.copyOf(models[server])) {
        parts.graphs.get(server).replace(model);
      }
    }
  }

  private void renewMean() {
    mean.set(Arrays.copyOf(models, parts.graphs.size()));
  }

  /** How far the honest servers are apart, by TensorBoard tag. */
  private Map<String, Float> distances() {
    double farthest =
        IntStream.range(0, parts.graphs.size())
            .mapToDouble(
                server -> Math.sqrt(Vectors.squaredDistance(models[server], mean.values())))
            .max()
            .orElseThrow();
    return Map.of("distance-to-mean/greatest", (float) farthest);
  }

  @Override
  protected WorkerPlan plan() {
    return parts.plan;
  }

  @Override
  public Parameters parameters() {
    return mean.parameters();
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> servers = new HashMap<>();
    for (int server = 0; server < models.length; server++) {
      servers.put("model" + server, models[server].clone());
    }
    for (int server = 0; server < parts.graphs.size(); server++) {
      String slots = "slots" + server + "/";
      try (Snapshot now = parts.graphs.get(server).snapshot()) {
        now.slots().forEach((name, slot) -> servers.put(slots + name, slot.toArray()));
      }
    }
    parts.stateful.forEach((name, part) -> servers.putAll(StateNames.prefix(name, part.state())));
    Map<String, float[]> all = super.state();
    all.putAll(StateNames.prefix("servers", servers));
    return all;
  }

  @Override
  public List<String> attackRemarks() {
    return parts.plan.attackRemarks(
        parts.workersAdversary, parts.defences.get(0).ledger(), id -> step);
  }

  @Override
  public ImmutableList<String> warnings() {
    ImmutableList.Builder<String> all = ImmutableList.builder();
    parts.plan.undeclaredWarning().ifPresent(all::add);
    parts.plan.repeatsWarning().ifPresent(all::add);
    if (options.lying() > options.declared()) {
      all.add(
          "lying:%d is more than the f:%d servers that are tolerated"
              .formatted(options.lying(), options.declared()));
    }
    if (parts.plan.delays()) {
      all.add("the attack's delay is ignored: the seed decides whose gradient comes first");
    }
    Defence first = parts.defences.get(0);
    return all.addAll(
            RunRules.warnings(run.config(), first.parts().get("aggregator"), first.cohort()))
        .build();
  }

  /** The first server's. */
  @Override
  public Optional<Ledger> ledger() {
    return parts.defences.get(0).ledger();
  }

  @Override
  public void close() {
    parts.close();
    mean.close();
  }
}
