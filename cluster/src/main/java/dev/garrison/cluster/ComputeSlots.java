package dev.garrison.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * The compute slots that the workers of one process share. They limit how many workers compute at a
 * time. Any thread.
 */
public final class ComputeSlots implements Computing {
  private final Codec codec;

  /** This kind of queue needs no memory to take a slot back. */
  private final BlockingQueue<ComputeSlot> free;

  /**
   * @param count number of slots, at least 1
   * @param replica closed by the caller, after this
   * @param codec of the proposals
   */
  public ComputeSlots(int count, Replica replica, Experiment experiment, Codec codec) {
    this(count, replica, experiment, codec, experiment.batchSize());
  }

  ComputeSlots(int count, Replica replica, Experiment experiment, Codec codec, int batchSize) {
    this.codec = codec;
    this.free = new ArrayBlockingQueue<>(count);
    for (int i = 0; i < count; i++) {
      free.add(
          ComputeSlot.of(
              replica.lane(batchSize), replica.dimension(), experiment, codec, batchSize));
    }
  }

  @Override
  public boolean isOneMachine() {
    return true;
  }

  /** Computes as soon as a slot is free. */
  @Override
  public WorkerOutcome compute(
      LogicalWorker worker, long step, LocalWork work, Parameters parameters, Payload row) {
    ComputeSlot slot = Uninterruptibles.takeUninterruptibly(free);
    try {
      return slot.compute(worker, step, work, parameters, codec, row);
    } finally {
      free.add(slot);
    }
  }

  /** Closes the slots. No worker may compute any more. */
  @Override
  public void close() {
    free.forEach(ComputeSlot::close);
  }
}
