package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.RowRule;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.core.process.GarbageCollection;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Machine;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The memory that a run needs on this machine in bytes, estimated before the first step.
 *
 * @param rows Java heap for a step's proposals with their running averages, the aggregate, all
 *     workers' momenta, and what the defence keeps of the first step's workers: certain
 * @param batches Java heap for the training batches: certain
 * @param others Java heap for evaluation batches, pre-aggregators, checkpoints and the server's
 *     vectors
 * @param tensors memory outside the heap: parameters, optimizer, gradients, batches, and what the
 *     model computes for each example
 */
record MemoryNeed(long rows, long batches, long others, long tensors) {
  private static final double GIB = 1 << 30;

  /** The JVM's and TensorFlow's code, threads and tables. */
  private static final long PROGRAM = 400L << 20;

  /** Vectors of length d that the server may have on the heap beside the aggregate. */
  private static final int SERVER_VECTORS = 3;

  /** Passing copies of the running averages, in the heap and again as tensors. */
  private static final int SERVER_AVERAGES = 3;

  /** What a connection buffers of a large model, outside the heap. */
  private static final long CONNECTION = 2L << 20;

  /** The JVM collects garbage constantly if the heap is fuller than this. */
  private static final double CLOSE = 0.9;

  /** The share of -Xmx that any collector lets a program use; the rest is a survivor space. */
  private static final double USABLE = 0.85;

  /**
   * Compares a parameter server's need with the memory of its device, and of this machine.
   *
   * @param space of its rows, as {@link RowPlacement} chose it
   * @return a warning if memory will be tight
   * @throws UserException if it cannot fit, or if a batch does not fit into one array
   */
  static Optional<String> check(
      TrainerParts parts, WorkerPlan plan, Codec codec, Aggregator defence, RowSpace space) {
    checkBatches(parts.experiment());
    MemoryNeed here =
        space.isHeap() ? of(parts, plan, codec, defence) : besideDevice(parts, plan, defence);
    if (!(parts.replica().space() instanceof DeviceSpace<?> device)) {
      return here.check().map(warning -> warning + historyRemark(parts.sending(), defence));
    }
    DeviceNeed there = DeviceNeed.of(parts, plan, defence, space);
    OptionalLong own = device.device().memory();
    Optional<String> ofDevice = there.check(own.orElseGet(MemoryNeed::machine));
    long tensors = here.tensors + (own.isPresent() ? 0 : there.total());
    Optional<String> ofMachine =
        new MemoryNeed(here.rows, here.batches, here.others, tensors).check();
    return ofDevice
        .or(() -> ofMachine)
        .map(warning -> warning + historyRemark(parts.sending(), defence));
  }

  /** Explains a need that grows beyond the workers of a step; empty if the defence's does not. */
  private static String historyRemark(RunConfig config, Aggregator defence) {
    long ofStep = keptVectors(defence, config.rounds().participants());
    return keptVectors(defence, heardInRun(config)) > ofStep
        ? "; this defence keeps a vector for each worker that has taken part, and a rule like caf keeps none"
        : "";
  }

  /** The most workers that take part in the requested steps. */
  static int heardInRun(RunConfig config) {
    int workers = config.population().workers();
    long steps = Math.max(config.maxSteps(), config.resuming().untilStep());
    if (steps <= 0 || config.isGiven(Flags.MAX_EPOCH) || config.arrivals().isPresent()) {
      return workers;
    }
    return (int) Math.min(workers, Math.min(workers, steps) * config.rounds().participants());
  }

  /** Estimates this machine's part of a run whose rows lie on a device. */
  private static MemoryNeed besideDevice(TrainerParts parts, WorkerPlan plan, Aggregator defence) {
    RunConfig config = parts.sending();
    Experiment experiment = parts.experiment();
    Replica replica = parts.replica();
    WorkerSettings settings = plan.settings();
    long vector = (long) Float.BYTES * replica.dimension();
    long computing = settings.count() - settings.silent().size();
    long heard = Math.min(computing, config.rounds().participants());
    long example = Float.BYTES * (experiment.train().shape().features() + 1L);
    long batches = heard * experiment.batchSize() * example;
    long evaluated = Math.min(experiment.evalBatchSize(), experiment.test().size());
    long averages = (long) Float.BYTES * replica.stateSize();
    // The state comes here only for a checkpoint, which stays while the next one is taken
    boolean saving = config.checkpoint().isEnabled();
    long momenta = saving ? plan.update().memories().size() * computing * vector : 0;
    long history = saving ? keptVectors(defence, heardInRun(config)) * vector : 0;
    long ofAttacks = WorkerAttacks.keptByAll(parts, settings) * vector;
    Aggregator rule = defence instanceof Pipeline all ? all.rule() : defence;
    long copies = rule instanceof RowRule ? 0 : config.rounds().participants() * vector;
    long slots = plan.optimizer().slots().size();
    return new MemoryNeed(
        momenta + (heard + 2) * averages,
        batches,
        // The next step's batches are read ahead
        batches
            + evaluated * example
            + momenta
            + 2 * (history + ofAttacks)
            + copies
            + SERVER_AVERAGES * averages
            + SERVER_VECTORS * vector,
        vector
            + (saving ? slots * vector + momenta + history + ofAttacks : 0)
            + SERVER_AVERAGES * averages
            + batches
            + evaluated * (example + Float.BYTES * replica.forwardValues()));
  }

  /** Estimates the need of a parameter server whose rows lie on the heap. */
  private static MemoryNeed of(
      TrainerParts parts, WorkerPlan plan, Codec codec, Aggregator defence) {
    RunConfig config = parts.sending();
    Experiment experiment = parts.experiment();
    Replica replica = parts.replica();
    WorkerSettings settings = plan.settings();
    UpdateSpec update = plan.update();
    int lanes = parts.transport().lanes();
    int slots = plan.optimizer().slots().size();
    long ofAttacks = WorkerAttacks.keptByAll(parts, settings);
    DataShape shape = experiment.train().shape();
    int evaluated = Math.min(experiment.evalBatchSize(), experiment.test().size());
    long example = shape.features() + 1L;
    long vector = (long) Float.BYTES * replica.dimension();
    // Packed signs: two bits for each coordinate
    long row = codec.packsSigns() ? vector / 16 : vector;
    long computing = settings.count() - settings.silent().size();
    // An asynchronous server asks all workers at once
    long asked = config.arrivals().isPresent() ? settings.count() : config.rounds().participants();
    boolean remote = lanes == 0;
    boolean saving = config.checkpoint().isEnabled();
    // The state of remote workers comes here only for checkpoints
    long perMemory = !remote || saving ? computing * vector : 0;
    long momenta = update.memories().size() * perMemory;
    // The latest proposals back up the momenta; with checkpoints, they fit into the room for those
    long backups =
        remote && !saving && update.yieldsItsState() && codec instanceof Float32
            ? computing * row
            : 0;
    // What a sparse codec has not sent, and what local attacks keep
    long otherState =
        (codec instanceof SparseCodec ? perMemory : 0)
            + (!remote || saving ? ofAttacks * vector : 0);
    long averages = (long) Float.BYTES * replica.stateSize();
    // A remote worker's last momentum and averages stay while its next ones arrive
    long ofWorkers =
        momenta
            + Math.min(computing, asked) * averages
            + (remote ? momenta + computing * averages : 0);
    long batch = lanes * experiment.batchSize() * example;
    // A worker's own copy of the parameters, in the heap and as a tensor
    long local = config.rounds().localSteps() > 0 ? lanes * vector : 0;
    int fused = defence instanceof Pipeline pipeline && pipeline.isFused() ? 1 : 0;
    long evaluation = evaluated * example;
    long history = keptVectors(defence, heardInRun(config)) * vector;
    // Under sampling, or with late workers, a short run may never hear them all
    int heard =
        config.arrivals().isPresent()
            ? 0
            : (int) Math.min(computing, config.rounds().participants());
    long firstHistory = (keptVectors(defence, heard) - keptVectors(defence, 0)) * vector;
    return new MemoryNeed(
        asked * row + vector + ofWorkers + 2 * averages + firstHistory,
        Float.BYTES * batch,
        Float.BYTES * evaluation
            // A checkpoint keeps the momenta while the workers compute the next ones
            + momenta
            + backups
            + 2 * otherState
            + (saving ? 2 : 1) * history
            - firstHistory
            + SERVER_AVERAGES * averages
            + (config.preAggregators().size() - fused) * asked * vector
            + local
            + (experiment.model() instanceof Graphless ? 1 : SERVER_VECTORS) * vector,
        // The parameters before and after a step, and for each lane the gradient in pieces and
        // whole
        (2 + slots + 2L * lanes) * vector
            // A checkpoint is written from tensors, which stay while the next step is made
            + (saving ? (1L + slots) * vector + momenta + otherState : 0)
            + SERVER_AVERAGES * averages
            + (remote ? computing * Math.min(CONNECTION, 2 * vector) : 0)
            + local
            + Float.BYTES
                * (batch
                    + evaluation
                    + lanes * experiment.batchSize() * replica.gradientValues()
                    + evaluated * replica.forwardValues()));
  }

  static long keptVectors(Aggregator defence, int workers) {
    return Pipeline.statefulParts(defence).stream()
        .mapToLong(part -> part.keptVectors(workers))
        .sum();
  }

  static void checkBatches(Experiment experiment) {
    DataShape shape = experiment.train().shape();
    checkBatch("batch-size", experiment.batchSize(), shape);
    checkBatch(
        "eval-batch-size", Math.min(experiment.evalBatchSize(), experiment.test().size()), shape);
  }

  private static void checkBatch(String argument, int size, DataShape shape) {
    try {
      ArrayLength.of(
          () ->
              "%s %d: too many examples for one batch; take at most %d"
                  .formatted(argument, size, ArrayLength.MOST / shape.features()),
          size,
          shape.features());
    } catch (UserException e) {
      throw e.inOption("experiment");
    }
  }

  /** Java heap that the run needs in addition to what is already in use. */
  long heap() {
    return rows + batches + others;
  }

  /**
   * Compares the need with the available memory.
   *
   * @param used bytes of the Java heap already in use, by the program and the data
   * @param most maximum size of the Java heap in bytes
   * @param machine bytes that this process may use in total
   * @return a warning if memory will be tight
   * @throws UserException if it cannot fit
   */
  Optional<String> check(long used, long most, long machine) {
    if (rows + batches > most) {
      throw new UserException(
          "this run does not fit into memory: %s; %s"
              .formatted(describe(most), remedy(used, machine)));
    }
    if (used + heap() > CLOSE * most) {
      return Optional.of(
          "this run may not fit into memory: %s; %s"
              .formatted(describe(most), remedy(used, machine)));
    }
    long all = PROGRAM + used + heap() + tensors;
    if (all > machine) {
      return Optional.of(
          ("this run may not fit into memory: it takes about %s, %s of them for what the model"
                  + " computes, and %s are free; lower batch-size or eval-batch-size, take a smaller"
                  + " model or fewer workers")
              .formatted(gib(all), gib(tensors), gib(machine)));
    }
    return Optional.empty();
  }

  private String describe(long most) {
    return "proposals, momenta and history take %s of the Java heap, batches %s, the rest %s, and it may have %s"
        .formatted(gib(rows), gib(batches), gib(others), gib(most));
  }

  private String remedy(long used, long machine) {
    long wanted = (long) ((used + heap()) / CLOSE / USABLE);
    String smaller =
        batches > rows
            ? "lower batch-size (--experiment-args)"
            : "lower --nb-workers or --participation, or take a smaller model (--experiment-args model:…)";
    return wanted + tensors + PROGRAM > machine
        ? smaller + "; this machine has too little memory free (" + gib(machine) + ")"
        : "allow more with GARRISON_JAVA_OPTS=-Xmx%dm, or %s"
            .formatted((wanted >> 20) + 1, smaller);
  }

  static String gib(long bytes) {
    return String.format(Locale.ROOT, "%.2f GiB", bytes / GIB);
  }

  /** As {@link #check(long, long, long)}, for this process and this machine. */
  Optional<String> check() {
    Runtime runtime = Runtime.getRuntime();
    long most = runtime.maxMemory();
    long used = used(runtime);
    if (heap() + used > CLOSE * most) {
      // The used heap may be garbage, which must not cause a refusal
      used = GarbageCollection.inOwnJvm() ? used(runtime) : 0;
    }
    return check(used, most, machine());
  }

  private static long machine() {
    return Machine.availableMemory() + Machine.memory().orElse(0L);
  }

  private static long used(Runtime runtime) {
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
