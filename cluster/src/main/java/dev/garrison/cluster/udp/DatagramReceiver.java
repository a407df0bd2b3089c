package dev.garrison.cluster.udp;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.codec.Payload;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Receives proposals as datagrams: one UDP socket and one thread serve all nodes. This package
 * allocates nothing per datagram. Any thread.
 *
 * <p>All nodes share the socket's buffer. A sender that floods it, with or without a key, can cause
 * the loss of others' datagrams, which is handled like any other loss. It cannot change what
 * arrives, and each of its datagrams costs at most one decryption.
 */
public final class DatagramReceiver implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final int BUFFER = 8 << 20;

  /** Least memory that a datagram takes in the socket's buffer, in bytes. */
  private static final int LEAST_KEPT = 512;

  private final DatagramFormat format;
  private final DatagramChannel channel;
  private final Selector selector;
  private final DatagramDemux intake;
  private final ByteBuffer buffer;
  private final byte[] datagram;
  private final int most;
  private final int port;
  private final Queue<Arrival> watched = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private volatile boolean closed;
  private boolean complained;
  private final AtomicLong bytes = new AtomicLong();

  private DatagramReceiver(DatagramFormat format, DatagramChannel channel) throws IOException {
    this.format = format;
    this.channel = channel;
    this.intake = new DatagramDemux(format, this::watch);
    // One byte more, so that a longer datagram is not cut to a valid length
    this.buffer = ByteBuffer.allocateDirect(format.size() + 1);
    this.datagram = new byte[format.size() + 1];
    int granted = channel.getOption(StandardSocketOptions.SO_RCVBUF);
    // The system reserves twice the granted size, to account for its own overhead
    this.most = 2 * granted / LEAST_KEPT;
    InetSocketAddress address = (InetSocketAddress) channel.getLocalAddress();
    this.port = address.getPort();
    this.selector = Selector.open();
    channel.register(selector, SelectionKey.OP_READ);
    this.thread = new Thread(this::run, "udp-receiver");
    thread.setDaemon(true);
    LOG.info(
        "udp: receiving on port {}, buffer {} KiB{}",
        port,
        granted >> 10,
        granted < BUFFER ? " of " + (BUFFER >> 10) + " asked for" : "");
  }

  /**
   * Opens a socket.
   *
   * @param bind address and port of this machine, port 0 for a free one
   * @throws IOException if the address is not this machine's, the port is taken, or no socket can
   *     be opened
   */
  public static DatagramReceiver open(InetSocketAddress bind, DatagramFormat format)
      throws IOException {
    DatagramChannel channel = DatagramChannel.open();
    try {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER);
      channel.bind(bind);
      channel.configureBlocking(false);
      DatagramReceiver receiver = new DatagramReceiver(format, channel);
      receiver.thread.start();
      return receiver;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** The UDP port on which this receives. */
  public int port() {
    return port;
  }

  /** The largest UDP payload; the senders must use the same size. */
  public int size() {
    return format.size();
  }

  /**
   * Accepts a node's datagrams from now on, but none made with an earlier key of that node.
   * Expected rows stay expected; a row must be expected again if it must not mix datagrams from
   * before and after.
   *
   * @param node its number, from 0 to 65535
   * @param key 32 random bytes, used for no other node or connection; copied
   * @param workers for which it may send
   */
  public void admit(int node, byte[] key, ImmutableSet<Integer> workers) {
    intake.admit(node, key, workers);
  }

  /** Stops accepting a node's datagrams. */
  public void dismiss(int node) {
    intake.dismiss(node);
  }

  /** Number of bytes received so far, from any sender. */
  public long bytes() {
    return bytes.get();
  }

  /**
   * Expects a worker's row: from now on, the worker's datagrams of this step write to it. An
   * earlier row of the same worker is cancelled.
   *
   * @param row length d, at least 1; arbitrary contents
   */
  public Arrival expect(int worker, long step, Payload row) {
    return intake.expect(worker, step, row);
  }

  /** The counts so far of every worker that was ever expected or admitted. */
  public ImmutableSortedMap<Integer, DatagramCounts> counts() {
    return intake.counts();
  }

  /** The counts so far of datagrams that belong to no worker. */
  public StrayCounts strays() {
    return intake.strays();
  }

  /**
   * Stops receiving and waits for the thread; actions that depend on an arrival must not call this.
   */
  @Override
  public void close() {
    closed = true;
    selector.wakeup();
    Uninterruptibles.joinUninterruptibly(thread);
  }

  private void watch(Arrival arrival) {
    watched.add(arrival);
    selector.wakeup();
  }

  private void run() {
    try (channel;
        selector) {
      while (!closed) {
        turn();
      }
    } catch (IOException e) {
      LOG.error("udp: receiving on port {} ended", port, e);
    }
  }

  /**
   * Receives once. If a datagram causes an exception, for example for lack of memory, the next ones
   * are still read.
   */
  private void turn() throws IOException {
    try {
      // Before reading: if this thread stalls later, what came meanwhile must not count as lost
      long now = System.nanoTime();
      boolean empty = drain();
      long wait = checkWatched(now);
      if (empty) {
        selector.select(key -> {}, wait);
      }
    } catch (RuntimeException | Error e) {
      if (!complained) {
        complained = true;
        LOG.error("udp: a datagram on port {} is lost; from now on nothing is said", port, e);
      }
    }
  }

  /**
   * Reads the available datagrams, at most as many as fit in the buffer; returns whether none are
   * left.
   */
  private boolean drain() throws IOException {
    for (int i = 0; i < most; i++) {
      buffer.clear();
      if (channel.receive(buffer) == null) {
        return true;
      }
      int length = buffer.flip().remaining();
      buffer.get(datagram, 0, length);
      bytes.addAndGet(length);
      intake.accept(datagram, length);
    }
    return false;
  }

  /** Checks the watched rows; returns the milliseconds until the next check, 0 for never. */
  private long checkWatched(long now) {
    if (watched.isEmpty()) {
      return 0;
    }
    long least = Long.MAX_VALUE;
    for (Arrival arrival : watched) {
      long wait = arrival.checkQuiet(now);
      if (wait == 0) {
        watched.remove(arrival);
      } else {
        least = Math.min(least, wait);
      }
    }
    return least == Long.MAX_VALUE ? 0 : TimeUnit.NANOSECONDS.toMillis(least) + 1;
  }
}
