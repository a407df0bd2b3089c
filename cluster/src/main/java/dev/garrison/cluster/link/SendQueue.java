package dev.garrison.cluster.link;

import dev.garrison.cluster.link.Message.Kind;
import dev.garrison.cluster.wire.FloatOutput;
import io.grpc.Drainable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes of the messages that wait for the socket, in reused chunks. Any thread adds messages.
 * One thread writes them, and holds no lock while it encrypts.
 */
final class SendQueue {
  /** Bytes from which the queue has no room: senders of vectors then wait. */
  static final int FULL = 1 << 20;

  /** Four records of TLS. */
  private static final int CHUNK = 64 << 10;

  private final NativeBuffers buffers = new NativeBuffers();
  private final Deque<ByteBuffer> chunks = new ArrayDeque<>();
  private final Deque<ByteBuffer> spare = new ArrayDeque<>();
  private final Appender appender = new Appender();

  /** Bytes in {@link #chunks}. */
  private final AtomicLong size = new AtomicLong();

  private boolean closed;

  /** The rest of the chunk that is being written. Used only by the thread that writes. */
  private ByteBuffer current = ByteBuffer.allocate(0);

  /**
   * Copies a message into the queue, even if that has no room. Does nothing after a {@link
   * Kind#CLOSE}, or after a message that failed halfway, whose rest it would become.
   *
   * @param body tells its whole length as {@code available}
   */
  synchronized void add(Kind kind, InputStream body) throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    int length = body.available();
    appender.tail(Message.PREFIX).put((byte) kind.number).putInt(length);
    long start = size.addAndGet(Message.PREFIX);
    if (body instanceof Drainable piece) {
      piece.drainTo(appender);
    } else {
      appender.write(body.readNBytes(length));
    }
    long written = size.get() - start;
    if (written != length) {
      throw new IOException("a frame: expected %d bytes, got %d".formatted(length, written));
    }
    closed = kind == Kind.CLOSE;
  }

  boolean hasRoom() {
    return size.get() < FULL;
  }

  boolean isEmpty() {
    return size.get() == 0;
  }

  /** Writes some bytes; returns false if more are left for when the socket is writable. */
  boolean writeTo(ByteStream stream) throws IOException {
    while (current.hasRemaining() || advance()) {
      stream.write(current);
      if (current.hasRemaining()) {
        break;
      }
    }
    return stream.flush() && !current.hasRemaining();
  }

  /** Replaces the written chunk by the next; returns false if there is none. */
  private synchronized boolean advance() {
    if (chunks.isEmpty()) {
      return false;
    }
    if (current.capacity() == CHUNK) {
      spare.push(current.clear());
    }
    current = chunks.remove().flip();
    size.addAndGet(-current.remaining());
    return true;
  }

  /** Frees the chunks, and takes no more messages. Called by the thread that writes, at its end. */
  synchronized void release() {
    closed = true;
    buffers.free();
  }

  /** Appends to the last chunk. Used under the queue's lock. */
  private final class Appender extends OutputStream implements FloatOutput {
    /** Returns the last chunk, which is a new one if fewer bytes were free. */
    ByteBuffer tail(int free) {
      if (chunks.isEmpty() || chunks.getLast().remaining() < free) {
        ByteBuffer chunk = spare.isEmpty() ? buffers.allocate(CHUNK) : spare.pop();
        chunks.add(chunk.order(ByteOrder.LITTLE_ENDIAN));
      }
      return chunks.getLast();
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
      for (int done = 0; done < count; ) {
        ByteBuffer tail = tail(1);
        int part = Math.min(count - done, tail.remaining());
        tail.put(bytes, from + done, part);
        done += part;
      }
      size.addAndGet(count);
    }

    @Override
    public void writeFloats(float[] values, int from, int count) {
      for (int done = 0; done < count; ) {
        ByteBuffer tail = tail(Float.BYTES);
        int part = Math.min(count - done, tail.remaining() / Float.BYTES);
        tail.asFloatBuffer().put(values, from + done, part);
        tail.position(tail.position() + Float.BYTES * part);
        done += part;
      }
      size.addAndGet((long) Float.BYTES * count);
    }
  }
}
