package dev.garrison.cluster.wire;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.protobuf.MessageLite;
import io.grpc.ClientCall;
import io.grpc.ServerCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The queue of what is to be sent on a stream. Vectors are sent in frames, each only when the
 * stream is ready, so that the transport buffers a bounded part of them. Any thread; the
 * transport's calls {@link #pump} when the stream is ready again.
 *
 * @param <M> the control messages of its direction
 */
public final class Outbox<M extends MessageLite> {
  /** A stream's sending end; called by one thread at a time. */
  public interface Line<M extends MessageLite> {
    /** Whether the stream can take another frame without buffering too much. */
    boolean isReady();

    /** Sends a frame without blocking. */
    void send(Frame<M> frame);

    /** Runs a task that sends frames, which may wait until it returns; see {@link Batching}. */
    default void batch(Runnable sends) {
      sends.run();
    }
  }

  /** The sending end of a call, which may be {@link Batching}. */
  private record CallLine<M extends MessageLite>(
      Object call, BooleanSupplier ready, Consumer<Frame<M>> sender) implements Line<M> {
    @Override
    public boolean isReady() {
      return ready.getAsBoolean();
    }

    @Override
    public void send(Frame<M> frame) {
      sender.accept(frame);
    }

    @Override
    public void batch(Runnable sends) {
      if (call instanceof Batching batching) {
        batching.batch(sends);
      } else {
        sends.run();
      }
    }
  }

  private final Line<M> line;
  private final Deque<Item<M>> items = new ArrayDeque<>();
  private boolean pumping;
  private boolean closed;

  /**
   * @param line not used after this is closed
   */
  public Outbox(Line<M> line) {
    this.line = line;
  }

  /**
   * Sends on a call that this end has dialled.
   *
   * @param sent gets each frame's size before it leaves, since the answer may end a step at once
   */
  public Outbox(ClientCall<Frame<M>, ?> call, LongConsumer sent) {
    this(
        new CallLine<M>(
            call,
            call::isReady,
            frame -> {
              sent.accept(frame.size());
              call.sendMessage(frame);
            }));
  }

  /** Sends on a call that this end has accepted. */
  public Outbox(ServerCall<?, Frame<M>> call) {
    this(new CallLine<>(call, call::isReady, call::sendMessage));
  }

  /** Sends a message after everything queued before; does nothing once this is closed. */
  public synchronized void send(M message) {
    if (!closed) {
      items.add(new Single<>(new Frame.Control<>(message)));
      pump();
    }
  }

  /**
   * Sends messages after everything queued before, each when the stream is ready for it.
   *
   * @param messages makes each when it is sent
   */
  public synchronized void send(Iterator<M> messages) {
    send(messages, () -> {});
  }

  /** The same; {@code done} is called once, when no further message will be made. */
  public synchronized void send(Iterator<M> messages, Runnable done) {
    if (!closed && messages.hasNext()) {
      items.add(new Series<>(messages, done));
      pump();
    } else {
      done.run();
    }
  }

  /** Sends bytes after everything queued before; does nothing once this is closed. */
  public synchronized void sendRaw(byte[] bytes) {
    if (!closed) {
      items.add(new Single<>(new Frame.Raw<>(bytes)));
      pump();
    }
  }

  /**
   * Sends a vector after everything queued before.
   *
   * @param step written to the frames, like {@code channel}; neither may be negative
   * @param length number of values, not negative
   * @param done called once, when the vector is no longer needed and before anything after it is
   *     sent; by any thread, which holds this object's lock
   */
  public synchronized void send(
      int channel, long step, PieceSource source, long length, Runnable done) {
    // Checked now: a failure while sending would block everything queued after it.
    checkArgument(channel >= 0, "channel: expected 0 or more, got %s", channel);
    checkArgument(step >= 0, "step: expected 0 or more, got %s", step);
    checkArgument(length >= 0, "length: expected 0 or more, got %s", length);
    if (closed) {
      done.run();
    } else {
      items.add(new Vector<>(channel, step, source, length, done));
      pump();
    }
  }

  /** Queues all that a task sends with nothing in between, and lets it leave in one write. */
  public synchronized void together(Runnable sends) {
    line.batch(sends);
  }

  /** Whether everything has been handed to the transport. */
  public synchronized boolean isEmpty() {
    return items.isEmpty();
  }

  /** Continues to send; called when the stream is ready. */
  public synchronized void pump() {
    // Sending may call back in the same thread.
    if (pumping) {
      return;
    }
    pumping = true;
    try {
      // Sending may call back and close this.
      while (!closed && !items.isEmpty() && items.peek().sendOne(line)) {
        if (!closed && items.peek().isSent()) {
          items.remove().done();
        }
      }
    } finally {
      pumping = false;
    }
  }

  /**
   * Drops everything not sent yet, and then runs a last action, after which the line is not used.
   * Only the first call has an effect.
   *
   * @param last for example to close the line; run by the calling thread, which holds this object's
   *     lock
   */
  public synchronized void close(Runnable last) {
    if (!closed) {
      closed = true;
      items.forEach(Item::done);
      items.clear();
      last.run();
    }
  }

  private interface Item<M extends MessageLite> {
    /** Sends a frame; returns false if the line is not ready for it. */
    boolean sendOne(Line<M> line);

    boolean isSent();

    void done();
  }

  private record Single<M extends MessageLite>(Frame<M> frame) implements Item<M> {
    @Override
    public boolean sendOne(Line<M> line) {
      line.send(frame);
      return true;
    }

    @Override
    public boolean isSent() {
      return true;
    }

    @Override
    public void done() {}
  }

  private record Series<M extends MessageLite>(Iterator<M> left, Runnable after)
      implements Item<M> {
    @Override
    public boolean sendOne(Line<M> line) {
      if (!line.isReady()) {
        return false;
      }
      line.send(new Frame.Control<>(left.next()));
      return true;
    }

    @Override
    public boolean isSent() {
      return !left.hasNext();
    }

    @Override
    public void done() {
      after.run();
    }
  }

  private static final class Vector<M extends MessageLite> implements Item<M> {
    private final int channel;
    private final long step;
    private final PieceSource source;
    private final long length;
    private final Runnable done;
    private long next;

    Vector(int channel, long step, PieceSource source, long length, Runnable done) {
      this.channel = channel;
      this.step = step;
      this.source = source;
      this.length = length;
      this.done = done;
    }

    @Override
    public boolean sendOne(Line<M> line) {
      if (next < length) {
        if (!line.isReady()) {
          return false;
        }
        int count = (int) Math.min(source.most(), length - next);
        PieceHeader header = new PieceHeader(source.coded(), channel, step, next, count);
        next += count;
        line.send(new OutgoingPiece<>(header, source));
      }
      return true;
    }

    @Override
    public boolean isSent() {
      return next == length;
    }

    @Override
    public void done() {
      done.run();
    }
  }
}
