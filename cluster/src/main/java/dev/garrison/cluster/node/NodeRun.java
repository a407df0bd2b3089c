package dev.garrison.cluster.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.ComputeSlots;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.LogicalWorker;
import dev.garrison.cluster.LogicalWorkers;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.StateKeys;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.Ready;
import dev.garrison.cluster.wire.proto.StateSent;
import dev.garrison.cluster.wire.proto.StateVector;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.StateNames;
import dev.garrison.core.UserException;
import dev.garrison.core.process.Daemons;
import dev.garrison.experiments.CodeIdentity;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.ParameterBuffers;
import dev.garrison.experiments.Parameters;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A run on this node, for the length of one connection: its workers, and the threads that compute
 * their gradients. Each worker computes one step at a time. Any thread.
 */
final class NodeRun implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  private final OpenedRun run;
  private final ExperimentCache workshops;
  private final LoadedExperiment workshop;
  private final Outbox<ToServer> outbox;
  private final Codec codec;
  private final Ready kernels;
  private final ParameterBuffers buffers;
  private final ComputeSlots slots;
  private final ExecutorService threads;
  private final Optional<DatagramSendQueue> desk;
  private final ImmutableList<LogicalWorker> logical;
  private final ImmutableMap<Integer, HostedWorker> workers;

  /** Its parties are this object and the running evaluations. */
  private final Phaser users = new Phaser(1);

  /**
   * Builds the workers and their threads, which may take long.
   *
   * @param checkPlugin may refuse each plugin that the run uses
   * @param outbox sends the answers
   * @param later schedules delayed answers
   * @param server address of the parameter server
   * @throws UserException if this node cannot take part in the run
   */
  NodeRun(
      OpenedRun run,
      PluginRegistry installed,
      Consumer<Class<?>> checkPlugin,
      Custody custody,
      ExperimentCache workshops,
      Outbox<ToServer> outbox,
      ScheduledExecutorService later,
      InetAddress server) {
    PluginRegistry registry = installed.watchedBy(checkPlugin);
    this.run = run;
    this.workshops = workshops;
    this.outbox = outbox;
    this.codec = ChosenCodec.of(registry, run.update().codec()).codec();
    this.workshop =
        workshops.take(
            new LoadedExperiment.Need(
                run.experiment(),
                run.setup().data(),
                run.workers().seed(),
                run.replica(),
                run.oneDnn(),
                custody.withholds(run.update())),
            run.setup().modelFile().map(ModelFile::received).orElse(ModelFile.HERE),
            checkPlugin);
    this.buffers = new ParameterBuffers(run.dimension());
    try {
      checkDimension();
      checkGraph();
      this.kernels = checkKernels();
      this.logical =
          LogicalWorkers.build(
              run.update().providedBy(registry),
              workshop.experiment(),
              run.workers(),
              run.dimension(),
              run.hosted()::contains,
              custody);
    } catch (RuntimeException | Error e) {
      workshops.give(workshop);
      throw e;
    }
    try {
      this.desk = run.datagrams().map(plan -> desk(plan, codec, server));
    } catch (RuntimeException | Error e) {
      logical.forEach(LogicalWorker::close);
      workshops.give(workshop);
      throw e;
    }
    int lanes = lanes(logical.size());
    this.threads = Executors.newFixedThreadPool(lanes, Daemons.named("worker-%d"));
    this.slots = new ComputeSlots(lanes, workshop.replica(), workshop.experiment(), codec);
    this.workers =
        logical.stream()
            .collect(
                ImmutableMap.toImmutableMap(
                    LogicalWorker::id,
                    worker ->
                        new HostedWorker(
                            worker, codec, run.dimension(), outbox, threads, slots, later, desk)));
  }

  private static DatagramSendQueue desk(
      OpenedRun.DatagramPlan plan, Codec codec, InetAddress server) {
    try {
      return new DatagramSendQueue(plan, codec, server);
    } catch (IOException | IllegalArgumentException e) {
      throw new UserException("no way to send datagrams: " + Reason.of(e), e);
    }
  }

  private void checkDimension() {
    int here = workshop.replica().dimension();
    if (here != run.dimension()) {
      throw new UserException(
          "%s has %d parameters here, %d at the parameter server; are the plugins the same?"
              .formatted(run.experiment().name(), here, run.dimension()));
    }
    if (workshop.replica().stateSize() != run.stateSize()) {
      throw new UserException(
          "%s has %d running averages here, %d at the parameter server; are the plugins the same?"
              .formatted(run.experiment().name(), workshop.replica().stateSize(), run.stateSize()));
    }
  }

  /** Refuses a model that differs by something that the hashes of plugins do not cover. */
  private void checkGraph() {
    String expected = run.setup().plugins().get(CodeIdentity.GRAPH);
    if (expected != null
        && !CodeIdentity.graph(workshop.experiment()).orElse(expected).equals(expected)) {
      throw new UserException(
          "the model's graph is not the one that the parameter server has; give both the same --plugins, and the same files and settings that the model reads");
    }
  }

  private Ready checkKernels() {
    Ready.Builder report = Ready.newBuilder();
    int batchSize = workshop.experiment().batchSize();
    try (GradientComputer lane = workshop.replica().lane(batchSize)) {
      if (run.update().privacy().isPresent()) {
        lane.requireClipping();
      }
      if (run.probe()) {
        report.setProbeHash(workshop.replica().probeHash(lane, batchSize));
      }
    }
    return report.setKernelFallback(!workshop.replica().kernelFallbacks().isEmpty()).build();
  }

  /** The part of this node's first answer that tells how it computes. */
  Ready kernels() {
    return kernels;
  }

  private int lanes(int hosted) {
    int cores = Runtime.getRuntime().availableProcessors();
    return Math.max(1, Math.min(hosted, cores / run.replica().workerThreads()));
  }

  OpenedRun run() {
    return run;
  }

  Codec codec() {
    return codec;
  }

  /** Buffers for received parameters. */
  ParameterBuffers buffers() {
    return buffers;
  }

  /** Whether this node hosts all these workers. */
  boolean hosts(List<Integer> ids) {
    return workers.keySet().containsAll(ids);
  }

  /**
   * Makes workers compute a step.
   *
   * @param ids workers hosted here
   * @param work what to compute
   * @param parameters not closed here
   */
  void compute(long step, List<Integer> ids, LocalWork work, Parameters parameters) {
    ids.forEach(id -> workers.get(id).ask(step, work, parameters.retain()));
  }

  /** Evaluates and answers in the calling thread; does nothing once the run has ended. */
  void evaluate(long step, Parameters parameters) {
    if (users.register() < 0) {
      return;
    }
    try {
      answer(step, parameters);
    } finally {
      users.arriveAndDeregister();
    }
  }

  private void answer(long step, Parameters parameters) {
    Evaluated.Builder answer = Evaluated.newBuilder().setStep(step);
    try {
      Evaluation evaluation =
          workshop
              .replica()
              .evaluate(parameters, workshop.test(), workshop.experiment().evalBatchSize());
      answer.setLoss(evaluation.loss());
      evaluation.accuracy().ifPresent(answer::setAccuracy);
    } catch (RuntimeException | Error e) {
      LOG.error("the evaluation of step {} failed", step, e);
      answer.setProblem(Reason.of(e));
    }
    outbox.send(ToServer.newBuilder().setEvaluated(answer).build());
  }

  /** Sends the workers' state in the calling thread, after their running computations. */
  void sendMemory(long request) {
    int channel = PieceHeader.memory(run.workers().count());
    workers.forEach((id, worker) ->
        worker
            .state()
            .forEach((name, values) -> {
              StateVector vector =
                  StateVector.newBuilder()
                      .setWorker(id)
                      .setName(name)
                      .setLength(values.length)
                      .setChannel(channel)
                      .build();
              outbox.send(ToServer.newBuilder().setStateVector(vector).build());
              outbox.send(channel, request, PieceSource.of(values), values.length, () -> {});
            }));
    StateSent sent = StateSent.newBuilder().setRequest(request).build();
    outbox.send(ToServer.newBuilder().setStateSent(sent).build());
  }

  /**
   * Restores the workers' state; workers and attacks without saved state are left as they are.
   *
   * @param all by {@code workerN/name}
   * @throws IllegalArgumentException if a vector is missing or has the wrong length
   */
  void restore(Map<String, float[]> all) {
    workers.forEach((id, worker) -> {
      Map<String, float[]> own = new HashMap<>(StateNames.unprefix("worker" + id, all));
      if (own.isEmpty()) {
        return;
      }
      if (own.keySet().stream().noneMatch(NodeRun::isOfAttack)) {
        own.putAll(Maps.filterKeys(worker.state(), NodeRun::isOfAttack));
      }
      worker.restore(own);
    });
  }

  private static boolean isOfAttack(String name) {
    return name.startsWith(StateKeys.ATTACK);
  }

  /** Ends the run on this node; waits for running gradient computations and evaluations. */
  @Override
  public void close() {
    users.awaitAdvance(users.arriveAndDeregister());
    workers.values().forEach(HostedWorker::close);
    threads.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
    desk.ifPresent(DatagramSendQueue::close);
    slots.close();
    logical.forEach(LogicalWorker::close);
    buffers.close();
    workshops.give(workshop);
  }
}
