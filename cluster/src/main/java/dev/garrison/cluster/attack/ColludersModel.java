package dev.garrison.cluster.attack;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Suppliers;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.attacks.AttackersClient;
import dev.garrison.attacks.KnownModel;
import dev.garrison.cluster.update.ClientRounds;
import dev.garrison.cluster.update.LocalMomentum;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchGradient;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.experiments.traits.ClientRound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Gives a colluding attack the model of a run. It computes only what the attack asks for, so other
 * attacks pay nothing for it. One thread.
 */
public final class ColludersModel implements KnownModel, AttackersClient, AutoCloseable {
  private record Placed(String name, List<Integer> shape, int from, int to) implements Tensor {}

  private record Run(
      Replica replica,
      Seed seed,
      UpdateSpec update,
      LongFunction<Float> rates,
      Supplier<IntFunction<int[]>> shards) {}

  private record Moment(
      long step,
      Parameters parameters,
      int localSteps,
      float localRate,
      float localMomentum,
      Set<Integer> colluders) {}

  private final Experiment experiment;
  private final Supplier<List<Tensor>> layout = Suppliers.memoize(this::placeWeights);
  private final Map<Integer, BatchSampler> samplers = new HashMap<>();
  private final Map<Integer, GradientComputer> lanes = new HashMap<>();
  private Optional<Run> run = Optional.empty();
  private Optional<Moment> moment = Optional.empty();
  private float[] parameters = {};
  private boolean copied;

  /** Knows only the layout until it is attached to a run. */
  public ColludersModel(Experiment experiment) {
    this.experiment = experiment;
  }

  /**
   * Attaches it to a run, whose replica is closed after this.
   *
   * @param rates the learning rate of each step
   * @param shards each worker's examples; asked at most once
   */
  public void attach(
      Replica replica,
      Seed seed,
      UpdateSpec update,
      LongFunction<Float> rates,
      Supplier<IntFunction<int[]>> shards) {
    run = Optional.of(new Run(replica, seed, update, rates, Suppliers.memoize(shards::get)));
  }

  /**
   * Shows the model of a step while an attack forges its rows. Without local steps, their number is
   * 0.
   */
  public <T> T during(
      long step,
      Parameters now,
      int localSteps,
      float localRate,
      Set<Integer> colluders,
      Supplier<T> forging) {
    return during(step, now, localSteps, localRate, 0, colluders, forging);
  }

  /** The same for local steps with momentum. */
  public <T> T during(
      long step,
      Parameters now,
      int localSteps,
      float localRate,
      float localMomentum,
      Set<Integer> colluders,
      Supplier<T> forging) {
    moment = Optional.of(new Moment(step, now, localSteps, localRate, localMomentum, colluders));
    copied = false;
    try {
      return forging.get();
    } finally {
      moment = Optional.empty();
    }
  }

  private Moment moment() {
    return moment.orElseThrow(() ->
        new UserException(
            "the attack uses its KnownModel outside a step; use it only within forge"));
  }

  private Run run() {
    moment();
    return run.orElseThrow();
  }

  private List<Tensor> placeWeights() {
    List<Tensor> all = new ArrayList<>();
    int at = 0;
    for (Weight weight : experiment.model().weights(experiment.train().shape())) {
      all.add(new Placed(weight.name(), weight.shape(), at, at + weight.size()));
      at += weight.size();
    }
    return List.copyOf(all);
  }

  @Override
  public List<Tensor> layout() {
    return layout.get();
  }

  @Override
  public List<Tensor> outputLayer() {
    return experiment instanceof PythonExperiment python
        ? python.outputLayer().stream().map(layout()::get).toList()
        : KnownModel.super.outputLayer();
  }

  @Override
  public float[] parameters() {
    Parameters now = moment().parameters;
    if (!copied) {
      parameters = parameters.length == 0 ? new float[now.dimension()] : parameters;
      now.copyTo(parameters);
      copied = true;
    }
    return parameters;
  }

  @Override
  public Row parameters(RowSpace space) {
    return space.isHeap() ? Row.of(parameters()) : moment().parameters.row(space);
  }

  private int[] shard(int worker) {
    checkArgument(
        moment().colluders.contains(worker),
        "worker: expected one of the attackers %s, got %s",
        moment().colluders,
        worker);
    if (experiment.train().access() == ExampleAccess.ABSENT) {
      throw UserException.option(
          "attack",
          "needs its workers' examples, which the server does not have; try it in one process");
    }
    if (experiment.train().access() == ExampleAccess.STREAMED) {
      throw UserException.option(
          "attack",
          "needs its workers' rows at the server, which reads no shard; choose another attack");
    }
    return run().shards.get().apply(worker);
  }

  @Override
  public int examples(int worker) {
    return shard(worker).length;
  }

  @Override
  public Batch batch(int worker, long number) {
    int[] shard = shard(worker);
    Batch batch = new Batch(experiment.train().shape(), experiment.batchSize());
    samplers
        .computeIfAbsent(
            worker,
            id ->
                new BatchSampler(
                    experiment.train(),
                    shard,
                    seed().derive("batches", id),
                    run().update.order(experiment.partition().order())))
        .fill(number, batch);
    return batch;
  }

  private Seed seed() {
    return run().seed.derive("colluders");
  }

  @Override
  public float gradient(float[] at, Batch batch, float[] out) {
    return gradient(Row.of(at), batch, Row.of(out));
  }

  @Override
  public float gradient(Row at, Batch batch, Row out) {
    float[] none = {};
    BatchGradient wanted =
        new BatchGradient(batch, none, seed().derive("draws", moment().step), out, none);
    GradientComputer lane = lanes.computeIfAbsent(batch.size(), run().replica::lane);
    Parameters start = moment().parameters;
    try (Parameters there = Parameters.of(at).withStateOf(start).inRoundFrom(start)) {
      return lane.gradients(there, List.of(wanted))[0];
    }
  }

  @Override
  public void update(int worker, long number, Row out) {
    if (moment().localSteps == 0 && !ComputedInPython.hasClient(experiment.model())) {
      gradient(parameters(out.space()), batch(worker, number), out);
    } else {
      KnownModel.super.update(worker, number, out);
    }
  }

  @Override
  public void update(int worker, long number, float[] out) {
    int steps = moment().localSteps;
    if (ComputedInPython.hasClient(experiment.model())) {
      runClient(worker, number, _ -> {}, ClientMemory.empty(worker), false, Row.of(out));
      return;
    }
    if (steps == 0) {
      gradient(parameters(), batch(worker, number), out);
      return;
    }
    float[] reached = parameters().clone();
    LocalMomentum momentum = new LocalMomentum(moment().localMomentum, out.length);
    for (int k = 0; k < steps; k++) {
      gradient(reached, batch(worker, number * steps + k), out);
      momentum.applyTo(out);
      Vectors.axpy(-moment().localRate, out, reached);
    }
    System.arraycopy(parameters, 0, out, 0, out.length);
    Vectors.axpy(-1, reached, out);
  }

  @Override
  public void train(int worker, Consumer<Batch> poison, ClientMemory memory, Row out) {
    runClient(worker, moment().step, poison, memory, true, out);
  }

  private void runClient(
      int worker,
      long number,
      Consumer<Batch> poison,
      ClientMemory memory,
      boolean isHostile,
      Row out) {
    Moment now = moment();
    Seed draws = seed().derive("draws", worker).derive("step", number);
    Batch examples = new ClientRounds(experiment.train(), shard(worker), draws).examples(draws);
    poison.accept(examples);
    ClientRound round = new ClientRound(now.step, now.localSteps, now.localRate, memory, isHostile);
    lanes
        .computeIfAbsent(experiment.batchSize(), run().replica::lane)
        .clientDelta(now.parameters, examples, round, draws, out, new float[0]);
  }

  @Override
  public float workerMomentum() {
    return run().update.momentum();
  }

  @Override
  public boolean workersLookAhead() {
    return run().update.lookAhead().isPresent();
  }

  @Override
  public float rate() {
    return run().rates.apply(moment().step);
  }

  @Override
  public void close() {
    samplers.values().forEach(BatchSampler::close);
    lanes.values().forEach(GradientComputer::close);
  }
}
