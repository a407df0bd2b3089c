package dev.garrison.cluster.link;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.link.Message.Kind;
import dev.garrison.core.Reason;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One connection, with the thread that opens, reads, writes and closes it. Thread-safe; only {@link
 * #awaitEnd} blocks.
 */
final class Link {
  private static final Logger LOG = LogManager.getLogger();

  /** The server's or the node's side. Called only by the link's thread, which holds no lock. */
  interface Side {
    /** Returns the connected socket, which the link closes. */
    LinkSocket connect(Poller poller) throws IOException;

    /** Exchanges the greetings; throws unless messages may follow. */
    void greet(LinkSocket socket) throws IOException, StatusException;

    /** Takes a requested frame, which is valid only during the call. */
    void received(BufferInput frame);

    /** The link takes frames again, after {@link Link#isReady} has denied that. */
    void ready();

    /** Called once, when nothing more will be received or sent. */
    void ended(Status status);

    /** Prepares the socket for closing, after {@link #ended}. */
    void part(LinkSocket socket, SendQueue unsent, Status status) throws IOException;

    /** The socket is closed, and the thread is about to end. */
    default void released() {}
  }

  private final Side side;
  private final Timing timing;
  private final Poller poller;
  private final Thread thread;
  private final SendQueue queue = new SendQueue();
  private final Semaphore requested = new Semaphore(0);
  private final AtomicBoolean awaitsRoom = new AtomicBoolean(true);
  private final AtomicInteger batches = new AtomicInteger();

  /** Why the link ends; null until then. The first reason counts. */
  private final AtomicReference<Status> end = new AtomicReference<>();

  /** A frame that waits for its request; nothing is read meanwhile. Only for the link's thread. */
  private Optional<Message> held = Optional.empty();

  /** Prepares a link, on which {@link #start} must be called. */
  Link(String threadName, Side side, Timing timing) throws IOException {
    this.side = side;
    this.timing = timing;
    this.thread = new Thread(this::run, threadName);
    this.poller = new Poller();
  }

  /** Starts the thread. If that throws, the side is never called. */
  void start() {
    try {
      thread.setDaemon(true);
      thread.start();
    } catch (RuntimeException | Error e) {
      closeQuietly(poller);
      throw e;
    }
  }

  /** Allows so many further frames to be delivered. */
  void request(int frames) {
    requested.release(frames);
    wake();
  }

  /** Whether a frame can be sent without buffering too much; if not, the side is told when. */
  boolean isReady() {
    if (isEnded()) {
      return false;
    } else if (queue.hasRoom()) {
      return true;
    }
    awaitsRoom.set(true);
    wake();
    return false;
  }

  /** Queues a copy of a message; does nothing once the link has ended. */
  void send(Kind kind, InputStream body) {
    if (isEnded()) {
      return;
    }
    try {
      queue.add(kind, body);
    } catch (IOException | RuntimeException | Error e) {
      fail(e);
    }
    wake();
  }

  /** Wakes the thread only once for all that a task sends, so that it leaves in one write. */
  void batch(Runnable sends) {
    batches.incrementAndGet();
    try {
      sends.run();
    } finally {
      batches.decrementAndGet();
      wake();
    }
  }

  /** Ends the link in the background, unless it has ended for another reason. */
  void end(Status status) {
    end.compareAndSet(null, status);
    poller.cancel();
  }

  boolean isEnded() {
    return end.get() != null;
  }

  boolean isReleased() {
    return !thread.isAlive();
  }

  /** Waits until the socket is closed, or until a {@link System#nanoTime}. */
  void awaitEnd(long deadline) {
    Uninterruptibles.joinUninterruptibly(
        thread, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  private void wake() {
    if (batches.get() == 0 && !thread.equals(Thread.currentThread())) {
      poller.wake();
    }
  }

  private void run() {
    LinkSocket socket = null;
    try {
      socket = side.connect(poller);
      side.greet(socket);
      exchange(socket);
    } catch (StatusException e) {
      end(e.getStatus());
    } catch (IOException e) {
      end(Status.UNAVAILABLE.withCause(e));
    } catch (RuntimeException | Error e) {
      fail(e);
    } finally {
      release(socket);
    }
  }

  private void fail(Throwable failure) {
    end(Status.INTERNAL.withDescription(Reason.of(failure)));
    LOG.error("a connection ends after a failure here", failure);
  }

  private void release(LinkSocket socket) {
    // Counts only if even describing a failure has failed, for lack of memory
    end(Status.INTERNAL);
    try (poller;
        socket) {
      side.ended(end.get());
      if (socket != null) {
        side.part(socket, queue, end.get());
      }
    } catch (IOException e) {
      LOG.debug("a connection could not be closed in good order", e);
    } finally {
      queue.release();
      side.released();
    }
  }

  /** Alternates between the directions, so that neither can starve the other or the pings. */
  private void exchange(LinkSocket socket) throws IOException, StatusException {
    Liveness liveness = new Liveness(timing, System.nanoTime());
    while (!isEnded()) {
      boolean received = receive(socket.reader(), liveness);
      if (queue.hasRoom() && awaitsRoom.getAndSet(false)) {
        side.ready();
      }
      if (liveness.isPingDue(System.nanoTime()) && queue.isEmpty()) {
        queue.add(Kind.PING, InputStream.nullInputStream());
      }
      boolean written = socket.write(queue);
      boolean canDeliver = held.isPresent() && requested.availablePermits() > 0;
      boolean canRefill = queue.hasRoom() && awaitsRoom.get();
      if (!received && !canDeliver && !canRefill) {
        socket.await(held.isEmpty(), !written, liveness.nextCheck());
      }
    }
  }

  /** Handles at most one message; returns whether there was one. */
  private boolean receive(MessageReader reader, Liveness liveness)
      throws IOException, StatusException {
    // Taken before reading, so that a pause of this process is not blamed on the other end
    long before = System.nanoTime();
    long total = reader.total();
    Optional<Message> next = held.isPresent() ? held : reader.next();
    if (next.isEmpty() && reader.total() == total) {
      liveness.silent(before);
      return false;
    }
    long now = System.nanoTime();
    liveness.heard(now);
    if (next.isEmpty()) {
      return false;
    }
    Message message = next.get();
    held = message.kind() == Kind.FRAME && !requested.tryAcquire() ? next : Optional.empty();
    if (held.isPresent()) {
      return false;
    }
    switch (message.kind()) {
      case FRAME -> side.received(new BufferInput(message.body()));
      case PING -> liveness.pinged(now);
      case CLOSE -> throw message.status().asException();
    }
    return true;
  }

  /** Closes something whose failure to close leaves nothing to do. */
  static void closeQuietly(Closeable resource) {
    try {
      resource.close();
    } catch (IOException e) {
      LOG.debug("{} could not be closed", resource, e);
    }
  }
}
