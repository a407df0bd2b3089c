package dev.garrison.cluster;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.aggregators.kernels.Helpers;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * All workers in this process, on threads that share one TensorFlow session. The number of threads
 * affects only the speed, not the results.
 */
public final class InProcessPool implements TypedStateful, WorkerPool {
  /** A step's gradients that take less than this are done before another thread could help. */
  private static final long SHORT_STEP_NANOS = 200_000;

  /**
   * Floats of the batches that all workers together may read ahead. More would leave the caches.
   */
  private static final int VALUES_AHEAD = 1 << 20;

  /** The same beside a device, which would idle while the batches of a large model are read. */
  private static final int VALUES_AHEAD_OF_DEVICE = 1 << 25;

  private final RowSpace space;
  private final ImmutableList<LogicalWorker> workers;
  private final ImmutableIntArray batches;
  private final RowBuffers<Payload> rows;
  private final Optional<CodedParameters> coded;
  private final Computing slots;
  private final int parallelism;
  private final ExecutorService threads;
  private final ScheduledExecutorService later;
  private final StepTimeout timeout;
  private final WorkerTallies tallies;
  private final Map<Integer, WorkerStep> running = new HashMap<>();

  private final Supplier<Optional<JointGradients>> joining;
  private Optional<JointGradients> joint = Optional.empty();

  /** Workers that have computed the last step, and have not read their next batch. */
  private final Queue<LogicalWorker> unprepared = new ConcurrentLinkedQueue<>();

  /** Shared by the idle threads that read those workers' batches. */
  private final ReadWriteLock idleReading = new ReentrantReadWriteLock();

  /** The reading of the next batches beside a device. */
  private final List<Future<?>> reading = new ArrayList<>();

  /** The time that all threads together spent on the last step's gradients. */
  private final AtomicLong workNanos = new AtomicLong(SHORT_STEP_NANOS);

  /**
   * @param registry builds the attacks
   * @param experiment the data
   * @param replica the graph; closed by the caller, after this pool
   * @param settings of the run
   * @param codec applied to proposals, and to parameters if it codes them, although nothing is sent
   * @param parallelism number of gradients computed at a time, at least 1
   * @param timeout when a step stops waiting
   */
  public InProcessPool(
      PluginRegistry registry,
      Experiment experiment,
      Replica replica,
      WorkerSettings settings,
      Codec codec,
      int parallelism,
      StepTimeout timeout) {
    this(
        registry,
        experiment,
        replica,
        settings,
        codec,
        parallelism,
        timeout,
        () -> UnequalComputing.of(registry, experiment, replica, settings, codec, parallelism));
  }

  /**
   * As the other constructor, for gradients that are computed elsewhere.
   *
   * @param slots asked once the workers are built; closed with this pool
   */
  public InProcessPool(
      PluginRegistry registry,
      Experiment experiment,
      Replica replica,
      WorkerSettings settings,
      Codec codec,
      int parallelism,
      StepTimeout timeout,
      Supplier<Computing> slots) {
    this(
        registry,
        experiment,
        replica,
        settings,
        codec,
        parallelism,
        timeout,
        slots,
        RowSpace.heap());
  }

  /**
   * Opens a pool whose proposals and momenta stay on the replica's device. It has no codec and no
   * deadline, and serves no audits. Each worker must have a batch of its own, and stages that
   * {@linkplain UpdateSpec#worksOnRows work on rows}.
   *
   * @param parallelism number of threads that read batches
   */
  public static InProcessPool onDevice(
      PluginRegistry registry,
      Experiment experiment,
      Replica replica,
      WorkerSettings settings,
      int parallelism) {
    Codec codec = new Float32();
    Supplier<Computing> slots = () -> new ComputeSlots(1, replica, experiment, codec);
    InProcessPool pool =
        new InProcessPool(
            registry,
            experiment,
            replica,
            settings,
            codec,
            parallelism,
            FixedTimeout.none(),
            slots,
            replica.space());
    pool.allowJointGradients();
    return pool;
  }

  private InProcessPool(
      PluginRegistry registry,
      Experiment experiment,
      Replica replica,
      WorkerSettings settings,
      Codec codec,
      int parallelism,
      StepTimeout timeout,
      Supplier<Computing> slots,
      RowSpace space) {
    this.space = space;
    this.workers =
        LogicalWorkers.build(
            registry,
            experiment,
            settings,
            replica.dimension(),
            id -> true,
            Custody.SIMULATED,
            space);
    // Those that hold copies attack in other runs, with which this one is compared
    replica.useClients(
        workers.stream()
            .filter(worker -> !settings.attacked().contains(worker.id()))
            .filter(worker -> !settings.copying().contains(worker.id()))
            .map(LogicalWorker::memory)
            .toList());
    this.batches = settings.batches();
    this.rows = RowBuffers.ofProposals(space, codec, codec.length(replica.dimension()));
    this.coded =
        codec.codesParameters()
            ? Optional.of(new CodedParameters(codec, replica.dimension()))
            : Optional.empty();
    this.timeout = timeout;
    this.parallelism = parallelism;
    this.tallies = new WorkerTallies(settings.count());
    this.threads =
        Executors.newFixedThreadPool(
            parallelism, new ThreadFactoryBuilder().setNameFormat("worker-%d").build());
    this.later =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setNameFormat("late-answers").build());
    this.slots = slots.get();
    this.joining = () -> JointGradients.of(replica, experiment, codec, space);
  }

  /**
   * Computes a step's gradients in one call from now on, where the model prefers that. Not for a
   * run with audits, which compare bits. Shared batches and a step's deadline rule it out too.
   */
  public void allowJointGradients() {
    if (batches.isEmpty() && slots.isOneMachine() && timeout.equals(FixedTimeout.none())) {
      joint = joint.or(joining);
    }
  }

  @Override
  public StepResults step(StepRequest request) {
    try (Parameters seen = seen(request.parameters())) {
      return compute(request, seen);
    }
  }

  /** The parameters as the workers see them. */
  private Parameters seen(Parameters parameters) {
    return coded.isPresent()
        ? coded.get().of(parameters).withStateOf(parameters)
        : parameters.retain();
  }

  private StepResults compute(StepRequest request, Parameters parameters) {
    running.values().removeIf(WorkerStep::isFinished);
    long deadline = System.nanoTime() + timeout.now().toNanos();
    List<LogicalWorker> idle = new ArrayList<>(workers);
    idle.removeIf(worker -> running.containsKey(worker.id()) || !request.includes(worker.id()));
    MedianResponseTime half = new MedianResponseTime(idle.size());
    List<WorkerStep> asked = new ArrayList<>();
    Map<Integer, WorkerStep> byBatch = new HashMap<>();
    List<WorkerStep> computing = new ArrayList<>();
    for (LogicalWorker worker : idle) {
      WorkerStep task =
          new WorkerStep(
              worker,
              request.step(),
              request.work(),
              parameters.retain(),
              rows,
              slots,
              later,
              tallies,
              half);
      asked.add(task);
      Optional<WorkerStep> same = sharing(worker, task, byBatch);
      same.ifPresent(first -> first.share(task));
      if (same.isEmpty()) {
        computing.add(task);
      }
    }
    // A reader that came later could overwrite a batch that is in use
    reading.forEach(Futures::getUnchecked);
    reading.clear();
    if (joint.isPresent()) {
      endIdleReading();
      joint.get().compute(computing, parameters);
    }
    boolean here = !space.isHeap() || computesHere();
    if (!space.isHeap()) {
      answerFromDevice(computing, request);
    } else if (here) {
      computeHere(computing);
    }
    for (WorkerStep task : computing) {
      // First, since this throws if there is no memory for a thread: nothing may await the task
      // then
      if (!here) {
        threads.execute(task);
      }
      running.put(task.worker(), task);
      task.twins().forEach(twin -> running.put(twin.worker(), twin));
    }
    // From the last one: to wake up for each answer would interrupt the workers' cores each time
    Lists.reverse(computing).forEach(task -> task.awaitComputed(deadline));
    ImmutableList.Builder<WorkerResult> came = ImmutableList.builder();
    for (WorkerStep task : asked) {
      await(task, deadline).ifPresent(came::add);
    }
    timeout.took(half.elapsed());
    StepResults round = new StepResults(came.build(), rows::give);
    if (!request.work().isAudit()) {
      count(round, request);
    }
    return round;
  }

  /**
   * Whether the rule's threads compute the gradients too. Handing the cores to other threads and
   * back takes a third of a small model's step, but only a thread that waits can keep a deadline.
   */
  private boolean computesHere() {
    return timeout.equals(FixedTimeout.none())
        && slots.isOneMachine()
        && ForkJoinTask.inForkJoinPool()
        && Helpers.threads() >= parallelism;
  }

  /** Has tasks with finished proposals answer, and reads their next batches beside the rule. */
  private void answerFromDevice(List<WorkerStep> tasks, StepRequest request) {
    tasks.forEach(WorkerStep::run);
    // A sampled worker seldom takes part in the next step
    if (request.participants().isEmpty()) {
      int maximum = VALUES_AHEAD_OF_DEVICE / Math.max(1, workers.size());
      for (WorkerStep task : tasks) {
        reading.add(threads.submit(() -> task.logicalWorker().readAhead(maximum)));
      }
    }
  }

  private void computeHere(List<WorkerStep> tasks) {
    Queue<WorkerStep> left = new ConcurrentLinkedQueue<>(tasks);
    BooleanSupplier readAhead =
        readingAhead(
            unprepared, idleReading.readLock(), VALUES_AHEAD / Math.max(1, workers.size()));
    unprepared.clear();
    Helpers.share(
        workNanos.getAndSet(0) < SHORT_STEP_NANOS ? 1 : Math.min(parallelism, tasks.size()),
        () -> {
          long start = System.nanoTime();
          for (WorkerStep task = left.poll(); task != null; task = left.poll()) {
            task.run();
            unprepared.add(task.logicalWorker());
          }
          workNanos.addAndGet(System.nanoTime() - start);
          Helpers.whenIdle(readAhead);
        });
  }

  /**
   * Each call reads one worker's next batch. A small model's batches take about as long as the
   * parts of a step that only one thread can do.
   */
  private static BooleanSupplier readingAhead(
      Queue<LogicalWorker> workers, Lock lock, int maximum) {
    return () -> {
      lock.lock();
      try {
        LogicalWorker worker = workers.poll();
        if (worker != null) {
          worker.readAhead(maximum);
        }
        return worker != null;
      } finally {
        lock.unlock();
      }
    };
  }

  /**
   * Joint gradients use the workers' batches without their locks, so nobody may still read ahead.
   */
  private void endIdleReading() {
    idleReading.writeLock().lock();
    try {
      unprepared.clear();
    } finally {
      idleReading.writeLock().unlock();
    }
  }

  /**
   * Finds a worker that computes the same batch. Honest gradients are equal to the bit, so that one
   * process need not compute them twice.
   *
   * @param byBatch the first such worker for each batch; a new one is added
   */
  private Optional<WorkerStep> sharing(
      LogicalWorker worker, WorkerStep task, Map<Integer, WorkerStep> byBatch) {
    return batches.isEmpty() || !worker.isPlain() || !slots.isOneMachine()
        ? Optional.empty()
        : Optional.ofNullable(byBatch.putIfAbsent(batches.get(worker.id()), task));
  }

  private static Optional<WorkerResult> await(WorkerStep task, long deadline) {
    try {
      long left = Math.max(0, deadline - System.nanoTime());
      return Uninterruptibles.getUninterruptibly(task.answer(), left, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return task.giveUp();
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(e.getCause(), UserException.class);
      throw new IllegalStateException(
          "worker " + task.worker() + " failed: " + Reason.of(e.getCause()), e.getCause());
    }
  }

  private void count(StepResults round, StepRequest request) {
    Set<Integer> present = new HashSet<>();
    round.answers().forEach(answer -> present.add(answer.worker()));
    for (LogicalWorker worker : workers) {
      if (present.contains(worker.id())) {
        tallies.onTime(worker.id());
      } else if (request.includes(worker.id())) {
        tallies.missing(worker.id());
      }
    }
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return tallies.counts();
  }

  @Override
  public TrafficCounts traffic() {
    return TrafficCounts.NONE;
  }

  @Override
  public State save() {
    running.values().forEach(WorkerStep::awaitComputed);
    State all = new State();
    workers.forEach(worker -> all.putAll("worker" + worker.id(), worker.save()));
    return all;
  }

  @Override
  public void load(State state) {
    workers.forEach(worker -> worker.load(state.under("worker" + worker.id())));
  }

  @Override
  public void close() {
    // The rule's threads keep this queue
    unprepared.clear();
    threads.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
    later.shutdownNow();
    slots.close();
    joint.ifPresent(JointGradients::close);
    coded.ifPresent(CodedParameters::close);
    workers.forEach(LogicalWorker::close);
  }
}
