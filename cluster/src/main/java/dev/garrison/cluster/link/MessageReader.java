package dev.garrison.cluster.link;

import dev.garrison.cluster.link.Message.Kind;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Cuts an untrusted stream into messages. Its one buffer does not depend on any length that the
 * stream claims, and what it returns is valid only until its next call. Never blocks. Not
 * thread-safe.
 */
final class MessageReader {
  /** Most bytes that {@link #has} can wait for before the first message. */
  static final int MAX_GREETING = 1024;

  private static final int CAPACITY = Message.PREFIX + Kind.FRAME.maxLength + ByteStream.RECORD;
  private static final Kind[] KINDS = Kind.values();

  private final ByteStream stream;
  private final NativeBuffers buffers = new NativeBuffers();

  /** The unread bytes, between position and limit. Small as long as a stranger may be sending. */
  private ByteBuffer bytes = ByteBuffer.allocate(MAX_GREETING + ByteStream.RECORD).flip();

  private long total;

  MessageReader(ByteStream stream) {
    this.stream = stream;
  }

  /**
   * Returns the next message, if all of it has arrived.
   *
   * @throws EOFException if the stream has ended
   * @throws StatusException if a prefix is invalid; RESOURCE_EXHAUSTED if it claims too many bytes
   */
  Optional<Message> next() throws IOException, StatusException {
    if (bytes.capacity() < CAPACITY) {
      bytes = buffers.allocate(CAPACITY).order(ByteOrder.LITTLE_ENDIAN).put(bytes).flip();
    }
    if (!has(Message.PREFIX)) {
      return Optional.empty();
    }
    Kind kind = kind(Byte.toUnsignedInt(bytes.get(bytes.position())));
    long length = Integer.toUnsignedLong(bytes.getInt(bytes.position() + 1));
    if (length < kind.minLength || length > kind.maxLength) {
      Status status = length > kind.maxLength ? Status.RESOURCE_EXHAUSTED : Status.INVALID_ARGUMENT;
      throw status
          .withDescription(
              "a message of kind %d: expected %d to %d bytes, got %d"
                  .formatted(kind.number, kind.minLength, kind.maxLength, length))
          .asException();
    }
    if (!has(Message.PREFIX + (int) length)) {
      return Optional.empty();
    }
    bytes.position(bytes.position() + Message.PREFIX);
    return Optional.of(new Message(kind, take((int) length)));
  }

  private static Kind kind(int number) throws StatusException {
    for (Kind kind : KINDS) {
      if (kind.number == number) {
        return kind;
      }
    }
    throw Status.INVALID_ARGUMENT
        .withDescription("a message: expected kind 0, 1 or 2, got " + number)
        .asException();
  }

  /**
   * Reads until this many unread bytes are there; returns false if they have not arrived yet.
   *
   * @throws EOFException if the stream ends before them
   */
  boolean has(int count) throws IOException {
    // Reads at most a record ahead, so that few bytes are ever moved to the front
    int span = count + ByteStream.RECORD;
    while (bytes.remaining() < count) {
      if (!bytes.hasRemaining() || bytes.position() + span > bytes.capacity()) {
        bytes.compact().flip();
      }
      ByteBuffer free = bytes.duplicate().limit(bytes.position() + span).position(bytes.limit());
      int read = stream.read(free);
      if (read < 0) {
        throw new EOFException("it ended the connection");
      } else if (read == 0) {
        return false;
      }
      bytes.limit(bytes.limit() + read);
      total += read;
    }
    return true;
  }

  /** Returns the next bytes, which {@link #has} has found. */
  ByteBuffer take(int count) {
    ByteBuffer taken = bytes.slice(bytes.position(), count);
    bytes.position(bytes.position() + count);
    return taken;
  }

  /** Returns how many bytes have been read from the stream, also of incomplete messages. */
  long total() {
    return total;
  }

  /** Frees the buffer. Neither this reader nor what it has returned is used afterwards. */
  void release() {
    buffers.free();
  }
}
