package dev.garrison.cluster;

import com.google.common.base.Suppliers;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.update.Transforms;
import dev.garrison.experiments.BatchGradient;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Computes the gradients of a step's workers in one call, before their tasks run. If their rows lie
 * on a device, it makes their whole proposals, so that each stage waits for the device once. Not
 * thread-safe.
 *
 * <p>A gradient's last bits may then depend on the workers beside it.
 */
final class JointGradients implements AutoCloseable {
  private final ComputeSlot bench;
  private final RowSpace space;

  /** Copies of the bench, each with its own batch. */
  private final List<ComputeSlot> benches = new ArrayList<>();

  /** For attacks that need a device's row as an array; allocated at its first use. */
  private final Supplier<float[]> scratch;

  private JointGradients(ComputeSlot bench, RowSpace space, int dimension) {
    this.bench = bench;
    this.space = space;
    this.scratch = Suppliers.memoize(() -> new float[dimension]);
  }

  /**
   * Empty if the model gains nothing by it, or if a proposal has no room for a gradient.
   *
   * @param space of the proposals
   */
  static Optional<JointGradients> of(
      Replica replica, Experiment experiment, Codec codec, RowSpace space) {
    boolean gains = replica.prefersJointGradients() || !space.isHeap();
    if (!gains || !ComputeSlot.computesInProposal(codec)) {
      return Optional.empty();
    }
    int size = experiment.batchSize();
    ComputeSlot bench =
        ComputeSlot.of(replica.lane(size), replica.dimension(), experiment, codec, size);
    return Optional.of(new JointGradients(bench, space, replica.dimension()));
  }

  /**
   * On the heap, it leaves out the workers that need more than one gradient. No task may run after
   * a failure.
   */
  void compute(List<WorkerStep> tasks, Parameters parameters) {
    try {
      computeGradients(tasks.stream().filter(WorkerStep::needsOneGradient).toList(), parameters);
      if (!space.isHeap() && !tasks.isEmpty()) {
        finishOnDevice(tasks);
      }
    } catch (RuntimeException | Error e) {
      tasks.forEach(WorkerStep::cancel);
      throw e;
    }
  }

  private void computeGradients(List<WorkerStep> tasks, Parameters parameters) {
    if (tasks.isEmpty()) {
      return;
    }
    List<BatchGradient> wanted = new ArrayList<>();
    for (int k = 0; k < tasks.size(); k++) {
      if (k == benches.size()) {
        benches.add(bench.withNewBatch());
      }
      wanted.add(tasks.get(k).prepare(benches.get(k)));
    }
    float[] losses = bench.lane().gradients(parameters, wanted);
    for (int k = 0; k < losses.length; k++) {
      tasks.get(k).logicalWorker().accept(losses[k], wanted.get(k).statistics());
    }
  }

  private void finishOnDevice(List<WorkerStep> tasks) {
    tasks.forEach(task -> task.steerOnDevice(bench, scratch));
    Transforms.apply(
        tasks.stream().map(task -> task.logicalWorker().transforms()).toList(),
        tasks.stream().map(WorkerStep::row).toArray(Row[]::new));
    tasks.forEach(task -> task.finishOnDevice(scratch));
  }

  @Override
  public void close() {
    bench.close();
  }
}
