package dev.garrison.cluster.remote;

import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.udp.Arrival;
import dev.garrison.cluster.udp.DatagramReceiver;
import dev.garrison.cluster.udp.MissingValues;
import java.util.function.Consumer;

/** Assembles a worker's row from datagrams. Guarded by the lock of its {@link ProposalReceiver}. */
final class DatagramAssembler {
  private final int worker;
  private final DatagramReceiver receiver;
  private final MissingValues fill;
  private final Codec codec;
  private final int dimension;
  private Arrival arrival;
  private Payload previous;

  /**
   * @param fill replaces lost values
   * @param codec of the rows
   * @param dimension d
   */
  DatagramAssembler(
      int worker, DatagramReceiver receiver, MissingValues fill, Codec codec, int dimension) {
    this.worker = worker;
    this.receiver = receiver;
    this.fill = fill;
    this.codec = codec;
    this.dimension = dimension;
  }

  /** Lets the datagrams of a step write to a row from now on. */
  void expect(long step, Payload row) {
    arrival = receiver.expect(worker, step, row);
  }

  /**
   * The worker has sent all datagrams of the row.
   *
   * @param then called with this arrival once no more datagrams are expected; possibly at once, by
   *     any thread
   */
  void allSent(Consumer<Arrival> then) {
    arrival.allSent();
    Arrival waited = arrival;
    waited.completed().thenRun(() -> then.accept(waited));
  }

  /** Whether this is the arrival of the current row. */
  boolean isCurrent(Arrival some) {
    return some == arrival;
  }

  /** Whether no value has arrived. */
  boolean isEmpty() {
    return arrival.missing() == dimension;
  }

  /** Whether all values have arrived. */
  boolean isWhole() {
    return arrival.missing() == 0;
  }

  /** Fills in missing values; datagrams no longer write to the row. */
  void finish(Payload row) {
    arrival.finish(fill, previous);
    if (fill == MissingValues.PREVIOUS) {
      previous = previous == null ? codec.payload(dimension) : previous;
      previous.copy(row, 0, dimension);
    }
  }

  /** Stops datagrams from writing to the row. */
  void cancel() {
    arrival.cancel();
  }

  /** Counts the datagrams of a proposal that was sent, and of which nothing has arrived. */
  void countAllLost() {
    arrival.finish(MissingValues.ZERO, null);
  }
}
