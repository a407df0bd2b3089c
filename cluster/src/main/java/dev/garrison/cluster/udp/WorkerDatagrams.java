package dev.garrison.cluster.udp;

import dev.garrison.cluster.codec.Payload;
import java.util.function.Consumer;

/** Receives one worker's datagrams: holds the expected row, the lag and the counts. */
final class WorkerDatagrams {
  private final DatagramTally tally = new DatagramTally();
  private final DatagramLag lag = new DatagramLag();
  private volatile Arrival current;

  /** Expects a row from now on, and cancels the one before. One thread at a time. */
  Arrival expect(DatagramFormat format, long step, Payload row, Consumer<Arrival> watch) {
    Arrival arrival = new Arrival(format, step, row, tally, lag, watch);
    lag.expected(step);
    Arrival before = current;
    current = arrival;
    if (before != null) {
      before.cancel();
    }
    return arrival;
  }

  /** Passes a datagram on to the expected row. Only the receiving thread. */
  void accept(long step, int offset, byte[] bytes, int at, int length) {
    lag.arrived(step, System.nanoTime());
    Arrival arrival = current;
    if (arrival == null || arrival.step() != step) {
      tally.late();
      return;
    }
    arrival.write(offset, bytes, at, length);
  }

  DatagramTally tally() {
    return tally;
  }
}
