package dev.garrison.cluster;

import dev.garrison.cluster.codec.Codec;
import dev.garrison.experiments.BatchGradient;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the gradients of a step's workers in one call, before their tasks run. One thread.
 *
 * <p>A gradient's last bits may then depend on the workers beside it.
 */
final class JointGradients implements AutoCloseable {
  private final ComputeSlot bench;

  private JointGradients(ComputeSlot bench) {
    this.bench = bench;
  }

  /** Empty if the model gains nothing by it, or if a proposal has no room for a gradient. */
  static Optional<JointGradients> of(Replica replica, Experiment experiment, Codec codec) {
    if (!replica.prefersJointGradients() || !ComputeSlot.computesInProposal(codec)) {
      return Optional.empty();
    }
    int size = experiment.batchSize();
    return Optional.of(
        new JointGradients(
            ComputeSlot.of(replica.lane(size), replica.dimension(), experiment, codec, size)));
  }

  /** Leaves out the workers that need more than one gradient. No task may run after a failure. */
  void compute(List<WorkerStep> tasks, Parameters parameters) {
    List<LogicalWorker> workers = new ArrayList<>();
    List<BatchGradient> wanted = new ArrayList<>();
    try {
      for (WorkerStep task : tasks) {
        if (task.needsOneGradient()) {
          workers.add(task.logicalWorker());
          wanted.add(task.prepare(bench));
        }
      }
      if (wanted.isEmpty()) {
        return;
      }
      float[] losses = bench.lane().gradients(parameters, wanted);
      for (int k = 0; k < losses.length; k++) {
        workers.get(k).accept(losses[k], wanted.get(k).statistics());
      }
    } catch (RuntimeException | Error e) {
      tasks.forEach(WorkerStep::cancel);
      throw e;
    }
  }

  @Override
  public void close() {
    bench.close();
  }
}
