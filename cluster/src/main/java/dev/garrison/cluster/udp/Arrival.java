package dev.garrison.cluster.udp;

import dev.garrison.cluster.codec.Payload;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A row that is being received, with a bit for each of its datagrams. They write to it until it is
 * finished or cancelled. The object's lock guards all fields.
 */
public final class Arrival {

  private final DatagramFormat format;
  private final long step;
  private final int dimension;
  private final DatagramTally tally;
  private final DatagramLag lag;
  private final Consumer<Arrival> watch;
  private final BitSet came;
  private final CompletableFuture<Void> completed = new CompletableFuture<>();
  // Null once ended
  private Payload row;
  private int missing;
  private int missingAtCheck;
  private long nextCheck;

  /**
   * @param tally of the worker
   * @param lag of the worker
   * @param watch called with this when the receiving thread is to call {@link #checkQuiet}
   */
  Arrival(
      DatagramFormat format,
      long step,
      Payload row,
      DatagramTally tally,
      DatagramLag lag,
      Consumer<Arrival> watch) {
    if (row.dimension() == 0) {
      throw new IllegalArgumentException("row: expected a length of at least 1, got 0");
    }
    this.format = format;
    this.step = step;
    this.dimension = row.dimension();
    this.tally = tally;
    this.lag = lag;
    this.watch = watch;
    this.came = new BitSet(format.datagrams(dimension));
    this.row = row;
    this.missing = dimension;
  }

  long step() {
    return step;
  }

  /**
   * Writes the coordinates of a datagram to the row.
   *
   * @param bytes contains the coordinates: {@code length} bytes from index {@code at} on
   */
  void write(int offset, byte[] bytes, int at, int length) {
    boolean complete;
    synchronized (this) {
      if (offset < 0
          || offset >= dimension
          || offset % format.coordinates() != 0
          || length != format.codec().bytes(format.coordinates(offset, dimension))) {
        tally.malformed();
        return;
      }
      int count = format.coordinates(offset, dimension);
      int datagram = offset / format.coordinates();
      if (came.get(datagram)) {
        tally.repeated();
        return;
      }
      if (row == null) {
        tally.late();
        return;
      }
      format.codec().decode(bytes, at, row, offset, count);
      came.set(datagram);
      missing -= count;
      complete = missing == 0;
    }
    // Outside the lock, since this runs dependent actions
    if (complete) {
      completed.complete(null);
    }
  }

  /** Whether every coordinate has arrived. */
  public synchronized boolean isComplete() {
    return missing == 0;
  }

  /**
   * Completes when every coordinate has arrived, or when waiting for more is useless ({@link
   * #allSent}); never otherwise. Dependent actions run in the receiving thread and must be short.
   */
  public CompletionStage<Void> completed() {
    return completed.minimalCompletionStage();
  }

  /**
   * Reports that the sender has sent everything. From now on {@link #completed} also completes once
   * the worker's {@link DatagramLag} has passed, everything that reached this machine has been
   * read, and datagrams for this row have stopped arriving.
   */
  public void allSent() {
    synchronized (this) {
      if (row == null || missing == 0) {
        return;
      }
      long now = System.nanoTime();
      missingAtCheck = missing;
      nextCheck = now + lag.answered(step, now);
    }
    watch.accept(this);
  }

  /**
   * Checks whether waiting for more datagrams is useless. Called by the receiving thread after it
   * has read the socket.
   *
   * @return nanoseconds until the next check, or 0 if none is needed any more
   */
  long checkQuiet(long now) {
    synchronized (this) {
      if (row == null || missing == 0) {
        return 0;
      }
      if (nextCheck - now > 0) {
        return nextCheck - now;
      }
      if (missing != missingAtCheck) {
        missingAtCheck = missing;
        nextCheck = now + DatagramLag.QUIET;
        return DatagramLag.QUIET;
      }
    }
    completed.complete(null);
    return 0;
  }

  /** Number of coordinates that have not arrived yet. */
  public synchronized int missing() {
    return missing;
  }

  /**
   * Ends the row: when this returns, nothing writes to it any more and missing coordinates are
   * filled in. All its datagrams are counted as expected, and the missing ones as lost. Called
   * once.
   *
   * @param previous this worker's last row, for {@link MissingValues#PREVIOUS}; null if there is
   *     none. May be the row itself if that still holds it
   * @return number of coordinates that were filled in
   * @throws IllegalArgumentException if {@code previous} has another length
   * @throws IllegalStateException if the row was ended before
   */
  public synchronized int finish(MissingValues fill, Payload previous) {
    if (row == null) {
      throw new IllegalStateException("row is ended already");
    }
    if (previous != null && previous.dimension() != dimension) {
      throw new IllegalArgumentException(
          "previous: expected length %d, got %d".formatted(dimension, previous.dimension()));
    }
    int datagrams = format.datagrams(dimension);
    int from = came.nextClearBit(0);
    while (from < datagrams) {
      int next = came.nextSetBit(from);
      int to = next < 0 ? datagrams : next;
      int end = to == datagrams ? dimension : to * format.coordinates();
      fill.apply(row, from * format.coordinates(), end, previous);
      from = came.nextClearBit(to);
    }
    tally.finished(datagrams, datagrams - came.cardinality());
    if (missing > 0) {
      lag.lost();
    }
    row = null;
    return missing;
  }

  /**
   * Ends the row unless it has ended: when this returns, nothing writes to it any more. Nothing is
   * filled in or counted; missing coordinates keep their old contents.
   */
  public synchronized void cancel() {
    row = null;
  }
}
