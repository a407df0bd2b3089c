package dev.garrison.cluster.link;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * Lets one thread wait for its socket, and any other wake it. Times are {@link System#nanoTime}.
 */
final class Poller implements Closeable {
  private final Selector selector;
  private volatile boolean cancelled;

  Poller() throws IOException {
    this.selector = Selector.open();
  }

  /** Waits until the socket is ready for one of the operations, a time has come, or it is woken. */
  void await(SocketChannel socket, int operations, long until) throws IOException {
    socket.register(selector, operations);
    long millis = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
    selector.select(key -> {}, Math.max(1, millis + 1));
  }

  /** Like {@link #await}, but throws after {@link #cancel}, and if the deadline had passed. */
  void awaitOrFail(SocketChannel socket, int operations, long deadline) throws IOException {
    if (cancelled) {
      throw new InterruptedIOException("cancelled");
    } else if (System.nanoTime() - deadline >= 0) {
      throw new SocketTimeoutException("no answer in time");
    }
    await(socket, operations, deadline);
  }

  /** Ends the current wait, or else the next one. */
  void wake() {
    selector.wakeup();
  }

  void cancel() {
    cancelled = true;
    wake();
  }

  @Override
  public void close() throws IOException {
    selector.close();
  }
}
