package dev.garrison.cluster.udp;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.cluster.codec.Payload;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Checks and decrypts datagrams, and passes each on to the expected row of its worker. One thread
 * at a time calls {@link #accept}; any thread calls the other methods.
 */
final class DatagramDemux {
  private static final int NODES = 1 << 16;

  private final DatagramFormat format;
  private final Consumer<Arrival> watch;
  private final DatagramBody plain;
  private final Map<Integer, WorkerDatagrams> inboxes = new TreeMap<>();
  // By node; the array is replaced, never modified
  private volatile Peer[] peers = {};
  private final AtomicLong unknown = new AtomicLong();
  private final AtomicLong forged = new AtomicLong();
  private final AtomicLong replayed = new AtomicLong();

  /**
   * @param watch called with each row whose sender has sent everything
   */
  DatagramDemux(DatagramFormat format, Consumer<Arrival> watch) {
    this.format = format;
    this.watch = watch;
    this.plain = new DatagramBody(format.size());
  }

  synchronized void admit(int node, byte[] key, ImmutableSet<Integer> workers) {
    if (node < 0 || node >= NODES) {
      throw new IllegalArgumentException(
          "node: expected from 0 to %d, got %d".formatted(NODES - 1, node));
    }
    ImmutableSortedMap.Builder<Integer, WorkerDatagrams> hosted = ImmutableSortedMap.naturalOrder();
    workers.forEach(worker -> hosted.put(worker, inbox(worker)));
    replace(node, new Peer(key, hosted.build()));
  }

  synchronized void dismiss(int node) {
    if (node >= 0 && node < peers.length) {
      replace(node, null);
    }
  }

  private void replace(int node, Peer peer) {
    Peer[] changed = Arrays.copyOf(peers, Math.max(peers.length, node + 1));
    changed[node] = peer;
    peers = changed;
  }

  synchronized Arrival expect(int worker, long step, Payload row) {
    return inbox(worker).expect(format, step, row, watch);
  }

  private WorkerDatagrams inbox(int worker) {
    return inboxes.computeIfAbsent(worker, id -> new WorkerDatagrams());
  }

  /**
   * Processes a datagram, which may contain anything.
   *
   * @param length number of its bytes
   */
  void accept(byte[] datagram, int length) {
    if (!format.fits(length)) {
      unknown.getAndIncrement();
      return;
    }
    int node = (int) DatagramBody.INTS.get(datagram, DatagramFormat.NODE_AT);
    long sequence = (long) DatagramBody.LONGS.get(datagram, DatagramFormat.SEQUENCE_AT);
    Peer[] known = peers;
    Peer peer = node >= 0 && node < known.length ? known[node] : null;
    if (peer == null) {
      unknown.getAndIncrement();
    } else if (!peer.window().isNew(sequence)) {
      // Before the costly part
      replayed.getAndIncrement();
    } else if (!peer.cipher().open(datagram, length, plain.bytes())) {
      forged.getAndIncrement();
    } else {
      peer.window().add(sequence);
      deliver(peer, length - DatagramFormat.CLEAR - DatagramFormat.TAG);
    }
  }

  private void deliver(Peer peer, int length) {
    WorkerDatagrams inbox = peer.inbox(plain.worker());
    if (inbox == null) {
      peer.malformed();
    } else {
      inbox.accept(
          plain.step(),
          plain.offset(),
          plain.bytes(),
          DatagramBody.HEADER,
          length - DatagramBody.HEADER);
    }
  }

  synchronized ImmutableSortedMap<Integer, DatagramCounts> counts() {
    ImmutableSortedMap.Builder<Integer, DatagramCounts> counts = ImmutableSortedMap.naturalOrder();
    inboxes.forEach((worker, inbox) -> counts.put(worker, inbox.tally().counts()));
    return counts.build();
  }

  StrayCounts strays() {
    return new StrayCounts(unknown.get(), forged.get(), replayed.get());
  }
}
