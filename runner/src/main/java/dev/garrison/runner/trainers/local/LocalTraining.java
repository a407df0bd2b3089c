package dev.garrison.runner.trainers.local;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.aggregators.kernels.Helpers;
import dev.garrison.attacks.ProtocolFault;
import dev.garrison.cluster.ComputeSlots;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.LogicalWorker;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.WorkerOutcome;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ParameterBuffers;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.config.Paces;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * The nodes' local steps, several nodes at a time. The number of threads affects only the speed.
 * One caller at a time.
 */
public final class LocalTraining implements TypedStateful, AutoCloseable {
  /** Changes a model by a gradient. Several nodes at a time. */
  @FunctionalInterface
  public interface Step {
    /** Changes the model in place. */
    void descend(int node, float[] model, float[] gradient);
  }

  /**
   * What a node did.
   *
   * @param steps number of local steps, at least 1
   * @param losses sum of their batches' losses
   * @param sends whether its neighbours hear of it
   * @param malformed whether it sends what is no proper message
   */
  public record Done(int steps, double losses, boolean sends, boolean malformed) {
    /** The mean of the batches' losses. */
    public double loss() {
      return losses / steps;
    }

    /** This and what it did next. */
    public Done then(Done next) {
      return new Done(
          steps + next.steps, losses + next.losses, next.sends, malformed || next.malformed);
    }
  }

  private final ImmutableList<LogicalWorker> nodes;
  private final ParameterBuffers buffers;
  private final RowBuffers<Payload.Floats> gradients;
  private final ComputeSlots slots;

  /** For a caller whose own pool is too small. It starts no thread until then. */
  private final ForkJoinPool threads;

  private final int parallelism;

  private final OptionalInt replay;
  private ObjIntConsumer<float[]> statistics = (values, node) -> {};

  /**
   * @param nodes those that have a model
   * @param replica closed by the caller, after this
   * @param parallelism number of gradients computed at a time, at least 1
   * @param replay number of steps after which the nodes start again with step 0; empty for never
   */
  public LocalTraining(
      ImmutableList<LogicalWorker> nodes,
      Experiment experiment,
      Replica replica,
      int parallelism,
      OptionalInt replay) {
    this.replay = replay;
    this.nodes = nodes;
    this.parallelism = parallelism;
    int dimension = replica.dimension();
    this.buffers = new ParameterBuffers(dimension);
    this.gradients = new RowBuffers<>(() -> new Payload.Floats(new float[dimension]));
    this.slots = new ComputeSlots(parallelism, replica, experiment, new Float32());
    this.threads = new ForkJoinPool(parallelism);
  }

  /**
   * Sets who gets each batch's part in the running averages, and its node. Several nodes call it at
   * a time.
   */
  public void reportStatisticsTo(ObjIntConsumer<float[]> listener) {
    statistics = listener;
  }

  /**
   * Makes the local steps that nodes end within some time.
   *
   * @param from when it begins
   * @param until when it ends, not included
   * @param models by node, changed in place
   * @param step changes a model
   * @return by id, of the nodes that made any
   */
  public ImmutableSortedMap<Integer, Done> steps(
      Paces paces, long from, long until, float[][] models, Step step) {
    return each(node -> {
      long first = paces.steps(node.id(), from);
      int count = (int) (paces.steps(node.id(), until) - first);
      return count == 0 ? null : steps(node, first, count, models[node.id()], step);
    });
  }

  /**
   * Each node's loss at its model on its batch of a step, by id. Only for nodes without a momentum
   * or an attack. A node whose model is null is left out.
   */
  public ImmutableSortedMap<Integer, Done> losses(long step, float[][] models) {
    Payload none = new Payload.Floats(new float[0]);
    return each(node ->
        models[node.id()] == null
            ? null
            : new Done(1, compute(node, step, models[node.id()], none).loss(), false, false));
  }

  /** Makes one local step of every node, on its batch of that number. */
  public ImmutableSortedMap<Integer, Done> step(long number, float[][] models, Step step) {
    return each(node -> steps(node, number, 1, models[node.id()], step));
  }

  private WorkerOutcome compute(LogicalWorker node, long step, float[] model, Payload gradient) {
    try (Parameters now = buffers.copyOf(model)) {
      long number = replay.isPresent() ? step % replay.getAsInt() : step;
      return slots.compute(node, number, LocalWork.GRADIENT, now, gradient);
    }
  }

  /** Lets all nodes work beside each other; a node that does nothing returns null. */
  private ImmutableSortedMap<Integer, Done> each(Function<LogicalWorker, Done> work) {
    Done[] done = new Done[nodes.size()];
    AtomicInteger next = new AtomicInteger();
    Runnable share =
        () -> {
          for (int k = next.getAndIncrement(); k < done.length; k = next.getAndIncrement()) {
            done[k] = work.apply(nodes.get(k));
          }
        };
    int wanted = Math.min(parallelism, done.length);
    if (Helpers.threads() >= wanted) {
      // The threads that also mix the models: handing over to others takes time
      Helpers.share(wanted, share);
    } else {
      await(CompletableFuture.runAsync(() -> Helpers.share(wanted, share), threads));
    }
    ImmutableSortedMap.Builder<Integer, Done> all = ImmutableSortedMap.naturalOrder();
    for (int k = 0; k < done.length; k++) {
      if (done[k] != null) {
        all.put(nodes.get(k).id(), done[k]);
      }
    }
    return all.build();
  }

  private static void await(Future<?> work) {
    try {
      Uninterruptibles.getUninterruptibly(work);
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw new IllegalStateException("a node failed: " + e.getCause().getMessage(), e.getCause());
    }
  }

  private Done steps(LogicalWorker node, long first, int count, float[] model, Step step) {
    Payload.Floats gradient = gradients.take();
    double losses = 0;
    WorkerOutcome last = null;
    for (int k = 0; k < count; k++) {
      last = compute(node, first + k, model, gradient);
      losses += last.loss();
      statistics.accept(last.averages(), node.id());
      step.descend(node.id(), model, gradient.values());
    }
    gradients.give(gradient);
    Optional<ProtocolFault.Kind> breach = last.misbehaviour().map(ProtocolFault::kind);
    return new Done(
        count,
        losses,
        last.sent() && breach.map(ProtocolFault.Kind::arrives).orElse(true),
        last.sent() && breach.filter(ProtocolFault.Kind::isMalformed).isPresent());
  }

  @Override
  public State save() {
    State all = new State();
    nodes.forEach(node -> all.putAll("worker" + node.id(), State.of(node)));
    return all;
  }

  @Override
  public void load(State state) {
    nodes.forEach(node -> state.under("worker" + node.id()).loadInto(node));
  }

  @Override
  public void close() {
    threads.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
    slots.close();
    buffers.close();
    nodes.forEach(LogicalWorker::close);
  }
}
