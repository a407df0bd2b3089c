package dev.garrison.cluster.node;

import com.google.common.collect.ImmutableSet;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.udp.DatagramFormat;
import dev.garrison.cluster.udp.DatagramSender;
import dev.garrison.core.process.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Sends the proposals of some workers as datagrams, one at a time, on its own thread, so that the
 * rate limit does not delay any computation. Any thread.
 */
final class DatagramSendQueue implements AutoCloseable {
  private final ImmutableSet<Integer> workers;
  private final DatagramSender sender;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Daemons.named("datagrams-%d"));

  /**
   * @param codec of the run
   * @param server the parameter server's address
   * @throws IOException if no socket can be opened, or there is no route to the server
   */
  DatagramSendQueue(OpenedRun.DatagramPlan plan, Codec codec, InetAddress server)
      throws IOException {
    this.workers = plan.workers();
    this.sender =
        new DatagramSender(
            new InetSocketAddress(server, plan.port()),
            plan.node(),
            plan.key().toByteArray(),
            new DatagramFormat(plan.size(), codec),
            plan.rate());
  }

  /** Whether a worker's proposals are sent as datagrams. */
  boolean serves(int worker) {
    return workers.contains(worker);
  }

  /**
   * Sends a row.
   *
   * @param row not changed until {@code done} is called
   * @param done called when it has been sent, or when sending failed
   */
  void send(int worker, long step, Payload row, Runnable done) {
    thread.execute(() -> {
      // If sending fails, the rest counts as lost; the worker still has to answer.
      try {
        sender.send(worker, step, row);
      } finally {
        done.run();
      }
    });
  }

  /** Stops sending, even in the middle of a row. */
  @Override
  public void close() {
    sender.close();
    thread.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(thread);
  }
}
