package dev.garrison.cluster.mpi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Strings;
import dev.garrison.cluster.RowBuffers;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The calls between this rank and one other. Any thread sends. MPI's thread calls {@link #poll},
 * which makes all callbacks, without a lock. Once the other rank has failed or left, every call
 * ends at once.
 */
final class RankLink {
  /** Messages on their way in each direction. */
  private static final int WINDOW = 4;

  /** Seconds without a message after which calls end; both sides send one every second. */
  private static final int SILENCE = 20;

  /** One end of a call. */
  interface CallEnd {
    /** Takes a frame or an acceptance; false if it is to be offered again later. */
    boolean take(Envelope.Kind kind, Envelope message);

    /** There is room to send. */
    void ready();

    /** Called once, last. */
    void closed(Status status);
  }

  private record Pending(Envelope message, Communicator.Transfer transfer) {}

  private final int rank;
  private final Runnable wake;
  private final Map<Integer, CallEnd> calls = new ConcurrentHashMap<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Queue<Envelope> queued = new ConcurrentLinkedQueue<>();
  private final RowBuffers<Envelope> envelopes = new RowBuffers<>(Envelope::new);
  private final AtomicInteger unsent = new AtomicInteger();
  private final AtomicInteger numbers = new AtomicInteger();
  private final Queue<Pending> sending = new ArrayDeque<>();
  private final Queue<Pending> receiving = new ArrayDeque<>();
  private volatile Optional<Consumer<Envelope>> acceptor = Optional.empty();
  private volatile Optional<String> gone = Optional.empty();
  private volatile int silent;
  private boolean arrived;
  private volatile Optional<String> host = Optional.empty();
  private boolean left;

  /**
   * @param rank the other one
   * @param wake has MPI's thread poll soon
   */
  RankLink(int rank, Runnable wake) {
    this.rank = rank;
    this.wake = wake;
  }

  /** Has the server's calls served from now on. */
  void accept(Consumer<Envelope> open) {
    acceptor = Optional.of(open);
  }

  int nextCall() {
    return numbers.incrementAndGet();
  }

  void add(int call, CallEnd end) {
    calls.put(call, end);
  }

  /** Ends a call at both ends. */
  void close(int call, Status status) {
    tasks.add(() -> {
      if (calls.containsKey(call)) {
        say(Envelope.Kind.CLOSE, call, Strings.nullToEmpty(status.getDescription()));
        end(call, status);
      }
    });
    wake();
  }

  void wake() {
    wake.run();
  }

  boolean isReady() {
    return unsent.get() < WINDOW;
  }

  /** Why the other rank is of no use at the moment; empty if it is heard. */
  Optional<String> problem() {
    return gone.isEmpty() && silent >= SILENCE
        ? Optional.of("nothing heard for " + SILENCE + " s")
        : gone;
  }

  /** Whether the other rank is gone, or has been silent for so many seconds. */
  boolean isOver(int seconds) {
    return gone.isPresent() || silent >= seconds;
  }

  /** Whether the other rank has said goodbye, and everything is sent. */
  boolean hasLeft() {
    return left && unsent.get() == 0;
  }

  boolean hasFailed() {
    return gone.isPresent() && !left;
  }

  void say(Envelope.Kind kind, int call, String text) {
    send(kind, call, new ByteArrayInputStream(text.getBytes(UTF_8)));
  }

  /** Sends after everything before. */
  void send(Envelope.Kind kind, int call, InputStream contents) {
    Envelope message = envelopes.take();
    message.fill(kind, call, contents);
    unsent.incrementAndGet();
    queued.add(message);
    wake();
  }

  /** Returns the machine that the other rank has named, once its first ping has arrived. */
  Optional<String> host() {
    return host;
  }

  /** Called once a second. */
  void tick() {
    silent = arrived ? 0 : silent + 1;
    if (unsent.get() == 0 && gone.isEmpty()) {
      say(Envelope.Kind.PING, 0, "");
    }
  }

  /** Moves messages; returns whether any moved. */
  boolean poll(Communicator mpi) {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
    boolean moved = false;
    try {
      moved |= (gone.isEmpty() || left) && pollSends(mpi);
      moved |= gone.isEmpty() && pollReceives(mpi);
    } catch (IOException e) {
      gone = Optional.of(e.getMessage());
      left = false;
    }
    problem().ifPresent(this::endCalls);
    return moved;
  }

  /** Ends all calls at this end. */
  void endCalls(String reason) {
    calls.keySet().forEach(call -> end(call, Status.UNAVAILABLE.withDescription(reason)));
  }

  private boolean pollSends(Communicator mpi) throws IOException {
    for (Envelope next = queued.poll(); next != null; next = queued.poll()) {
      sending.add(new Pending(next, mpi.send(next.buffer(), rank)));
    }
    boolean moved = false;
    while (!sending.isEmpty() && sending.peek().transfer().isDone()) {
      envelopes.give(sending.remove().message());
      unsent.decrementAndGet();
      moved = true;
    }
    if (moved) {
      calls.values().forEach(CallEnd::ready);
    }
    return moved;
  }

  /** One message at most, so that no rank keeps the others waiting. */
  private boolean pollReceives(Communicator mpi) throws IOException {
    while (receiving.size() < WINDOW) {
      Envelope room = envelopes.take();
      receiving.add(new Pending(room, mpi.receive(room.buffer().clear(), rank)));
    }
    arrived = arrived || receiving.peek().transfer().isDone();
    if (!arrived || !deliver(receiving.peek().message())) {
      return false;
    }
    arrived = false;
    silent = 0;
    envelopes.give(receiving.remove().message());
    return true;
  }

  private boolean deliver(Envelope message) throws IOException {
    Envelope.Kind kind = message.kind();
    switch (kind) {
      case PING -> {
        if (host.isEmpty()) {
          host = Optional.of(message.text()).filter(name -> !name.isEmpty());
        }
      }
      case OPEN -> {
        if (rank != 0) {
          throw new IOException("poses as the parameter server");
        }
        Optional<Consumer<Envelope>> open = acceptor;
        open.ifPresent(serve -> serve.accept(message));
        return open.isPresent();
      }
      case ACCEPT, FRAME -> {
        CallEnd end = calls.get(message.call());
        return end == null || end.take(kind, message);
      }
      case CLOSE -> end(message.call(), Status.UNAVAILABLE.withDescription(message.text()));
      case BYE -> {
        left = true;
        gone = Optional.of("it has left");
      }
    }
    return true;
  }

  private void end(int call, Status status) {
    CallEnd end = calls.remove(call);
    if (end != null) {
      end.closed(status);
    }
  }
}
