package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.ProtocolFault;
import dev.garrison.cluster.update.ClientRounds;
import dev.garrison.cluster.update.GradientRequest;
import dev.garrison.cluster.update.GradientSource;
import dev.garrison.cluster.update.Transforms;
import dev.garrison.core.Seed;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.experiments.BatchGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.traits.ClientRound;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * One of the n workers: its share of the data, the stages of its update and its local attacks. Its
 * answers depend only on the request and on its own earlier steps. One thread at a time, but any
 * other may call {@link #readAhead} meanwhile.
 */
public final class LogicalWorker implements TypedStateful, AutoCloseable {
  /** A term of a proposal: gradients, and their weight in it. */
  record Part(GradientSource gradients, double weight) {
    void close() {
      gradients.close();
    }
  }

  /** A local attack, and the steps at which it is called. */
  record TimedAttack(LocalAttack attack, AttackWindow window) {}

  /** What came with an update. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared
  private record Report(float loss, float[] averages) {}

  /** Faults in an audit are drawn apart from those at the same step. */
  private static final int AUDIT_BITS = 40;

  private final int id;
  private final int workers;
  private final IntFunction<ImmutableList<Part>> sources;
  private final ImmutableList<Part> own;
  private final Transforms transforms;
  private final List<TimedAttack> timedAttacks;
  private final List<LocalAttack> allAttacks;
  private final SparseSender sparse;
  private final ClientMemory memory;
  private final double stateDecay;
  private boolean closed;

  /** Those whose windows contain the current step. */
  private List<LocalAttack> attacks = List.of();

  private RowHooks hooks = new RowHooks(List.of());

  /** Null except between a gradient that is computed ahead and the end of its step. */
  private Report ahead;

  /**
   * @param workers their number n
   * @param sources opens the batches that make up a worker's proposal
   * @param attacks in the order in which they act
   * @param stateDecay of the model's running averages, per batch
   */
  LogicalWorker(
      int id,
      int workers,
      ClientMemory memory,
      IntFunction<ImmutableList<Part>> sources,
      Transforms transforms,
      List<TimedAttack> attacks,
      double stateDecay,
      Seed run) {
    this.stateDecay = stateDecay;
    this.sparse = new SparseSender(run);
    this.id = id;
    this.memory = memory;
    this.workers = workers;
    this.sources = sources;
    this.own = sources.apply(id);
    this.transforms = transforms;
    this.timedAttacks = List.copyOf(attacks);
    this.allAttacks = attacks.stream().map(TimedAttack::attack).toList();
  }

  /** Selects the attacks of a step. */
  private void enter(long step) {
    memory.enter(step);
    if (timedAttacks.isEmpty()) {
      return;
    }
    List<LocalAttack> acting =
        timedAttacks.stream()
            .filter(timed -> timed.window().isOpenAt(step))
            .map(TimedAttack::attack)
            .toList();
    if (!acting.equals(attacks)) {
      attacks = acting;
      hooks = new RowHooks(acting);
    }
  }

  /**
   * Whether its proposals depend on nothing but its batches: others with the same send the same.
   */
  boolean isPlain() {
    return transforms.arePure() && allAttacks.isEmpty();
  }

  /** Whether its gradients follow from the run's seed. Those of a private site do not. */
  public boolean isSeeded() {
    return own.stream().allMatch(part -> part.gradients().isSeeded());
  }

  /** Number of this worker, 0 … n − 1. */
  public int id() {
    return id;
  }

  /** Whether the work is one gradient at the given parameters, so that {@link #prepare} serves. */
  boolean needsOneGradient(LocalWork work) {
    return work.steps() == 0 && readsPlainBatches(work);
  }

  /** Whether each gradient is that of one batch of its own, at the parameters as they are. */
  private boolean readsPlainBatches(LocalWork work) {
    return own.size() == 1 && own.getFirst().gradients().isOneBatch() && seesTrueParameters(work);
  }

  /** Whether it computes for itself, at the parameters as they are. */
  private boolean seesTrueParameters(LocalWork work) {
    return !work.isAudit() && !Iterables.any(allAttacks, LocalAttack::corruptsParameters);
  }

  /**
   * Begins a step whose gradient the caller computes. It then calls {@link #accept}, and {@link
   * #compute} with the same row. On a device, {@link #steer}, the {@link #transforms} and {@link
   * #finish} take the place of the latter.
   *
   * @param bench with a batch that no other worker of the step uses
   */
  synchronized BatchGradient prepare(
      long step, LocalWork work, Parameters parameters, ComputeSlot bench, Row row) {
    enter(step);
    begin(own, step, work, parameters, bench);
    return read(step, parameters, bench, row, new float[bench.lane().stateSize()]);
  }

  private BatchGradient read(
      long number, Parameters parameters, ComputeSlot bench, Row row, float[] averages) {
    GradientRequest request = bench.request(number, parameters, attacks, new float[0], averages);
    return memory.computing(() -> own.getFirst().gradients().prepare(request, row));
  }

  synchronized void accept(float loss, float[] averages) {
    ahead = new Report(loss, averages);
  }

  /** Has the attacks steer an accepted gradient on a device. The scratch array has length d. */
  synchronized void steer(Row gradient, Supplier<float[]> scratch) {
    hooks.steer(gradient, scratch);
  }

  /** In place of {@link #prepare}, {@link #accept} and {@link #steer}, for work of any kind. */
  synchronized void computeOnDevice(
      long step,
      LocalWork work,
      Parameters parameters,
      ComputeSlot bench,
      Row row,
      Supplier<float[]> scratch) {
    enter(step);
    Optional<ClientRounds> client = own.getFirst().gradients().client();
    if (client.isPresent() && own.size() == 1 && seesTrueParameters(work)) {
      begin(own, step, work, parameters, bench);
      float[] averages = new float[bench.lane().stateSize()];
      GradientRequest request = bench.request(step, parameters, attacks, new float[0], averages);
      ClientRound round = round(step, work);
      ahead = new Report(client.get().train(request, round, row), averages);
      hooks.steer(row, scratch);
      return;
    }
    if (work.steps() == 0 || !readsPlainBatches(work)) {
      ahead = update(step, work, parameters, bench, scratch.get());
      Row.of(scratch.get()).copyTo(row);
      return;
    }
    begin(own, step, work, parameters, bench);
    Descent.Gradient gradient =
        (number, now, ofBatch) -> {
          BatchGradient wanted = read(number, now, bench, row, ofBatch);
          float loss = bench.lane().gradients(now, List.of(wanted))[0];
          hooks.steer(row, scratch);
          return loss;
        };
    float[] averages = new float[bench.lane().stateSize()];
    try (DeviceDescent descent = new DeviceDescent(parameters, work, row)) {
      float loss = descent.run(step, work.steps(), parameters, gradient, stateDecay, averages);
      ahead = new Report(loss, averages);
    }
  }

  Transforms transforms() {
    return transforms;
  }

  /** Ends a step whose transformed update lies on a device, and returns how to answer with it. */
  synchronized WorkerOutcome finish(long step, Row proposal, Supplier<float[]> scratch) {
    Report report = ahead;
    ahead = null;
    return hooks.tamper(proposal, scratch, values -> outcome(step, report, values));
  }

  /**
   * Computes this worker's proposal.
   *
   * @param step number of the step, from 0
   * @param work what to compute
   * @param parameters what to compute at; not closed here
   * @param bench scratch space
   * @param row receives the proposal, length d
   * @return how to answer with the row
   */
  public synchronized WorkerOutcome compute(
      long step, LocalWork work, Parameters parameters, ComputeSlot bench, float[] row) {
    enter(step);
    Report report = ahead;
    ahead = null;
    if (report == null) {
      report = update(step, work, parameters, bench, row);
    } else {
      attacks.forEach(attack -> attack.steer(row));
    }
    transforms.apply(step, row);
    return outcome(number(step, work), report, row);
  }

  private static long number(long step, LocalWork work) {
    return step + ((long) work.shift() << AUDIT_BITS);
  }

  /** Computes the update, as it is before the transforms. */
  private Report update(
      long step, LocalWork work, Parameters parameters, ComputeSlot bench, float[] row) {
    float[] averages = new float[bench.lane().stateSize()];
    float loss;
    try (Parameters seen = seen(number(step, work), parameters)) {
      if (work.isAudit()) {
        ImmutableList<Part> others = sources.apply((id + work.shift()) % workers);
        loss = compute(others, step, work, seen, bench, row, averages);
        others.forEach(Part::close);
      } else {
        loss = compute(own, step, work, seen, bench, row, averages);
      }
    }
    return new Report(loss, averages);
  }

  /** Lets the attacks change the proposal, its report and the way in which they are sent. */
  private WorkerOutcome outcome(long number, Report report, float[] row) {
    boolean sent = true;
    Duration delay = Duration.ZERO;
    Optional<ProtocolFault> misbehaviour = Optional.empty();
    for (LocalAttack attack : attacks) {
      sent &= attack.tamper(number, row);
      attack.distort(number, report.averages());
      delay = delay.plus(attack.delay(number));
      if (misbehaviour.isEmpty()) {
        misbehaviour = attack.protocolFault(number);
      }
    }
    return new WorkerOutcome(report.loss(), report.averages(), sent, delay, misbehaviour);
  }

  /**
   * Reads the first batch of the next step, for a caller that would otherwise wait. No proposal
   * changes by it. A batch that cannot be read fails the step that needs it.
   *
   * @param maximum number of floats that this worker may keep for it; a larger batch is not read
   */
  public synchronized void readAhead(int maximum) {
    if (!closed && !own.isEmpty()) {
      own.get(0).gradients().readAhead(maximum);
    }
  }

  /**
   * Computes the weighted sum over some batches.
   *
   * @param averages receives the means over the batches
   * @return the mean of the batches' losses
   */
  private float compute(
      ImmutableList<Part> batches,
      long step,
      LocalWork work,
      Parameters parameters,
      ComputeSlot bench,
      float[] row,
      float[] averages) {
    begin(batches, step, work, parameters, bench);
    if (batches.size() == 1) {
      return compute(batches.get(0), step, work, parameters, bench, row, averages);
    }
    double losses = 0;
    float[] ofBatch = new float[averages.length];
    bench.sum().clear(row.length);
    for (Part batch : batches) {
      Arrays.fill(ofBatch, 0);
      losses += compute(batch, step, work, parameters, bench, row, ofBatch);
      bench.sum().add(batch.weight(), row);
      for (int i = 0; i < averages.length; i++) {
        averages[i] += ofBatch[i] / batches.size();
      }
    }
    bench.sum().writeTo(row);
    return (float) (losses / batches.size());
  }

  private float compute(
      Part batch,
      long step,
      LocalWork work,
      Parameters parameters,
      ComputeSlot bench,
      float[] row,
      float[] averages) {
    Optional<ClientRounds> client = batch.gradients().client();
    if (client.isPresent()) {
      GradientRequest request = bench.request(step, parameters, attacks, row, averages);
      float loss = client.get().train(request, round(step, work));
      attacks.forEach(attack -> attack.steer(row));
      return loss;
    }
    if (work.steps() == 0) {
      return gradient(batch, step, parameters, bench, row, averages);
    }
    Descent.Gradient gradient =
        (number, now, ofBatch) -> gradient(batch, number, now, bench, row, ofBatch);
    return bench
        .model()
        .start(parameters, work, row)
        .run(step, work.steps(), parameters, gradient, stateDecay, averages);
  }

  /**
   * @param number of the batch, from 0
   */
  private float gradient(
      Part source,
      long number,
      Parameters parameters,
      ComputeSlot bench,
      float[] row,
      float[] averages) {
    GradientRequest request = bench.request(number, parameters, attacks, row, averages);
    float loss = memory.computing(() -> source.gradients().compute(request));
    for (LocalAttack attack : attacks) {
      attack.steer(row);
    }
    return loss;
  }

  private void begin(
      List<Part> batches, long step, LocalWork work, Parameters parameters, ComputeSlot bench) {
    for (LocalAttack attack : attacks) {
      attack.begin(step, () -> cleanGradient(batches, step, work, parameters, bench));
    }
  }

  /** The mean gradient over all batches of a step, or a client's delta, before any attack. */
  private float[] cleanGradient(
      List<Part> sources, long step, LocalWork work, Parameters parameters, ComputeSlot bench) {
    int steps = Math.max(1, work.steps());
    float[] row = new float[parameters.dimension()];
    float[] averages = new float[bench.lane().stateSize()];
    ClientMemory trial = memory.forTrial();
    WeightedRow mean = new WeightedRow();
    mean.clear(row.length);
    for (Part source : sources) {
      Optional<ClientRounds> client = source.gradients().client();
      if (client.isPresent()) {
        GradientRequest request = bench.request(step, parameters, List.of(), row, averages);
        client.get().train(request, new ClientRound(step, work.steps(), work.rate(), trial, false));
        mean.add(1.0 / sources.size(), row);
        continue;
      }
      for (long number = step * steps; number < (step + 1) * steps; number++) {
        GradientRequest request = bench.request(number, parameters, List.of(), row, averages);
        var _ = trial.computing(() -> source.gradients().compute(request));
        mean.add(1.0 / steps / sources.size(), row);
      }
    }
    mean.writeTo(row);
    return row;
  }

  private ClientRound round(long step, LocalWork work) {
    boolean isHostile =
        timedAttacks.stream().anyMatch(timed -> timed.window().lets(timed.attack(), step));
    return new ClientRound(step, work.steps(), work.rate(), memory, isHostile);
  }

  /** The parameters as this worker's machine has them. */
  private Parameters seen(long number, Parameters parameters) {
    if (!Iterables.any(attacks, LocalAttack::corruptsParameters)) {
      return parameters.retain();
    }
    float[] values = parameters.toArray();
    attacks.forEach(attack -> attack.corrupt(number, values));
    return Parameters.copyOf(values).withStateOf(parameters);
  }

  /** Ends background work; the worker must not compute after this. */
  @Override
  public synchronized void close() {
    closed = true;
    memory.close();
    own.forEach(Part::close);
  }

  @Override
  public State save() {
    return State.ofEach("attack", allAttacks)
        .putAll(State.of(sparse))
        .putAll(State.of(transforms))
        .putAll(State.of(memory));
  }

  @Override
  public void load(State state) {
    state.loadInto(memory);
    state.loadInto(sparse);
    state.loadInto(transforms);
    state.loadIntoEach("attack", allAttacks);
  }

  ClientMemory memory() {
    return memory;
  }

  SparseSender sparse() {
    return sparse;
  }
}
