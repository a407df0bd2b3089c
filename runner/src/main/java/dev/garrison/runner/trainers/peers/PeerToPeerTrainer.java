package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.util.concurrent.RateLimiter;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.attacks.FalseAverages;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.Waiting;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Weight;
import dev.garrison.runner.config.Paces;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Supports;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.PeerModels;
import dev.garrison.runner.trainers.PhaseTimes;
import dev.garrison.runner.trainers.StepListener;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import dev.garrison.runner.trainers.local.MeanModel;
import dev.garrison.runner.trainers.parts.Degradable;
import dev.garrison.runner.trainers.parts.LocalTrainer;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Trains without a server: every node has a model and data of its own, makes local steps, and then
 * exchanges with its neighbours. A step of the run is such a round. The run's model, which is
 * evaluated and exported, is the mean of the honest nodes'; or, with {@code --peers}, that of the
 * one node which this process is.
 */
@Plugin(
    name = "peer-to-peer",
    summary = "no server: every node has a model and communicates only with its neighbours")
@Supports({
  Feature.PEERS,
  Feature.PRE_AGGREGATORS,
  Feature.WORKER_CLIP,
  Feature.LOCAL_STEPS,
  Feature.CODECS,
  Feature.SPARSE_CODECS,
  Feature.PRIVACY
})
public final class PeerToPeerTrainer extends LocalTrainer implements Degradable {
  private static final Logger LOG = LogManager.getLogger();

  private final TrainerParts run;
  private final PeerOptions options;
  private final PeerComponents parts;
  private final Network network;
  private final float[][] models;
  private final MeanModel mean;
  private final ExchangeTally tally = new ExchangeTally();
  private final RateLimiter notices = RateLimiter.create(0.1);
  private final Optional<Waiting> solitude;
  private long lastRound = Long.MAX_VALUE;
  private TrafficCounts traffic = TrafficCounts.NONE;
  private boolean restored;

  /**
   * Builds the graph and the nodes.
   *
   * @throws UserException if the configuration is invalid
   */
  public PeerToPeerTrainer(TrainerParts run, @ArgGroup PeerOptions options) {
    this.run = run;
    this.options = options;
    this.parts = new PeerComponents(run, options);
    this.network = parts.network;
    this.solitude =
        run.config().behaviour().longestWait().map(limit -> new Waiting(Optional.of(limit)));
    this.models = new float[network.nodes()][];
    this.mean = new MeanModel(run.replica().dimension(), parts.states::join);
    saveAs("exchange", parts.exchange);
    saveAs(Checkpoint.MODEL_STATE, parts.states);
    saveAs("training", parts.training);
    parts.liars.ifPresent(liars -> saveAttackAs("attack", liars));
  }

  @Override
  public void initialize(float[] parameters) {
    if (options.torchSeed().isPresent() && run.config().resuming().initFrom().isPresent()) {
      throw HostFlags.INIT_FROM.refusal(
          "torch-seed draws other initial weights; leave one of the two out");
    }
    double spread = options.spread();
    Seed seed = run.config().numerics().seed();
    List<Weight> weights = parts.experiment.model().weights(parts.experiment.train().shape());
    for (int node : network.computing().toArray()) {
      models[node] =
          options.torchSeed().isPresent()
              ? FirstModels.byTorch(weights, spread, options.torchSeed().getAsInt() + node)
              : FirstModels.around(parameters, spread, seed.derive("spread", node));
    }
    renewMean();
  }

  @Override
  public void initializeTrained(float[] parameters, float[] averages) {
    parts.states.startFrom(averages);
    initialize(parameters);
  }

  @Override
  public void restore(Checkpoint checkpoint, boolean withChanges) {
    Map<String, float[]> saved = checkpoint.arraysUnder("nodes");
    network
        .computing()
        .forEach(node -> {
          float[] model = saved.get("model" + node);
          if (model == null || model.length != run.replica().dimension()) {
            throw new IllegalArgumentException("the model of node " + node + " is missing");
          }
          models[node] = model;
        });
    super.restore(checkpoint, withChanges);
    restored = true;
    renewMean();
  }

  @Override
  public void awaitReady(Duration patience) {
    parts.course.awaitReady(restored, run.config().behaviour().longestWait(), run.stop()::isAsked);
  }

  @Override
  public void endsAt(long last) {
    lastRound = last > 0 ? last - 1 : Long.MAX_VALUE;
  }

  @Override
  public boolean advance(StepListener listener) {
    solitude.ifPresent(this::limitSolitude);
    long start = beginStep();
    long skipped = rejoin();
    float now = parts.rate.at(step);
    float kept = (float) (1 - now * options.weightDecay());
    Course.Round made =
        parts.course.round(
            step,
            models,
            (node, model, gradient) -> {
              if (kept != 1) {
                Vectors.scale(kept, model, model, 0, model.length);
              }
              parts.exchange.descend(node, model, gradient, now);
            });
    long over = System.nanoTime();
    tally.note(skipped, made.missing(), parts.course.isAlone());
    parts.exchange.mean().ifPresentOrElse(mean::copy, this::renewMean);
    long end = System.nanoTime();
    long total = endStep(end);
    return listener.accept(
        new StepReport(
            step,
            loss(made.done()),
            now,
            mean.moved(),
            network.heard() - made.missing().size(),
            new Attendance(
                ImmutableList.of(), made.missing(), ImmutableList.of(), made.malformed()),
            false,
            0,
            new PhaseTimes(
                over - start - made.exchanging() - made.waiting(),
                0,
                made.exchanging(),
                end - over,
                made.waiting(),
                total),
            ImmutableList.of(),
            travelled()),
        () ->
            network.only().isPresent()
                ? parts.course.summary(models)
                : Consensus.summary(network, models, mean.values()));
  }

  /** Ends the run once the node has had no neighbour for {@code --max-wait}. */
  private void limitSolitude(Waiting waiting) {
    if (tally.isAlone() && !parts.course.isFinishingLate()) {
      waiting.look(() -> "round " + step + ": no neighbour is heard");
    } else {
      waiting.beginAgain();
    }
  }

  /** A node that attacks may be cut off by its neighbours, which is no fault of the run. */
  @Override
  public Optional<Degradation> degradation() {
    return network.only().stream().anyMatch(network::isHonest)
        ? tally.degradation(parts.course.isFinishingLate())
        : Optional.empty();
  }

  /** Skips the rounds that the neighbours have made without this node; returns their number. */
  private long rejoin() {
    int liars =
        options.knownBound() && network.only().isPresent()
            ? network.bounds()[network.only().getAsInt()]
            : options.bound().orElse(run.config().population().declared());
    long due = step;
    step = parts.course.rejoin(due, new Rejoining(liars, lastRound), models);
    if (step - due > Rejoining.NEAR && notices.tryAcquire()) {
      LOG.info("skipping from round {} to {}, which the neighbours have reached", due, step);
    }
    return step - due;
  }

  @Override
  public String note() {
    return network.only().isPresent() ? tally.line() : "";
  }

  /** Traffic since the last round. */
  private TrafficCounts travelled() {
    TrafficCounts earlier = traffic;
    traffic = parts.course.traffic();
    return traffic.minus(earlier);
  }

  /** The mean loss of the honest nodes that made a local step. */
  private double loss(ImmutableSortedMap<Integer, LocalTraining.Done> done) {
    return network
        .counted()
        .filter(done::containsKey)
        .mapToDouble(node -> done.get(node).loss())
        .average()
        .orElse(Double.NaN);
  }

  private void renewMean() {
    mean.set(network.counted().mapToObj(node -> models[node]).toArray(float[][]::new));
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
    Map<String, float[]> all = super.state();
    network.computing().forEach(node -> all.put("nodes/model" + node, models[node].clone()));
    return all;
  }

  @Override
  public Optional<PeerModels> peers() {
    ImmutableSortedMap.Builder<Integer, Parameters> all = ImmutableSortedMap.naturalOrder();
    for (int node : network.counted().toArray()) {
      Parameters model = Parameters.copyOf(models[node]);
      all.put(node, parts.states.get(node).map(own -> own.join(model)).orElse(model));
    }
    Paces paces = parts.paces;
    OptionalInt slowest =
        paces.slowest() == 1
            ? OptionalInt.empty()
            : OptionalInt.of(paces.units().indexOf(paces.slowest()));
    return Optional.of(new PeerModels(network.graph(), all.build(), slowest));
  }

  @Override
  public Optional<Set<Integer>> heardWorkers() {
    return run.config()
        .peers()
        .map(own ->
            ImmutableSet.<Integer>builder()
                .add(own.node())
                .addAll(network.graph().neighbours().get(own.node()).asList())
                .build());
  }

  @Override
  public List<String> attackRemarks() {
    return ImmutableList.<String>builder()
        .addAll(parts.plan.attackRemarks(Optional.empty(), Optional.empty(), this::distinctSteps))
        .addAll(parts.liars.map(Liars::remarks).orElse(List.of()))
        .build();
  }

  /** The local steps that a node has made, without those that it replayed. */
  private long distinctSteps(int node) {
    long made = parts.paces.steps(node, step() * run.config().rounds().batches());
    return Math.min(made, options.replay().orElse(Integer.MAX_VALUE));
  }

  @Override
  public ImmutableList<String> warnings() {
    ImmutableList.Builder<String> all = ImmutableList.builder();
    if (!options.knownBound()) {
      network.weakness(run.config().population().declared()).ifPresent(all::add);
      (options.bound().isPresent() ? network.outnumbered() : parts.plan.undeclaredWarning())
          .ifPresent(all::add);
    }
    parts.plan.repeatsWarning().ifPresent(all::add);
    if (parts.plan.localAttack().filter(FalseAverages.class::isInstance).isPresent()) {
      all.add("false-averages harms nobody: nodes keep their running averages to themselves");
    }
    return all.build();
  }

  @Override
  public void close() {
    parts.close();
    mean.close();
  }
}
