package dev.garrison.cluster.mpi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.link.BufferInput;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.PeerText;
import io.grpc.Drainable;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufOutputStream;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * One MPI message: its kind, the number of its call and its length, four bytes each, and then its
 * contents. The memory is reused. One thread at a time.
 */
final class Envelope {
  /** What a message says. */
  enum Kind {
    /** The sender lives. */
    PING,
    /** The server begins a call, and tells its host's name. */
    OPEN,
    /** The node takes the call. */
    ACCEPT,
    /** A frame of a call. */
    FRAME,
    /** A call ends, with a reason. */
    CLOSE,
    /** The sender leaves MPI. */
    BYE
  }

  private static final ImmutableList<Kind> KINDS = ImmutableList.copyOf(Kind.values());
  private static final int HEADER = 3 * Integer.BYTES;

  /** A byte more than a frame may have: what is cut off here is still seen to be too long. */
  private static final int ROOM = FrameMarshaller.LONGEST + 1;

  private final ByteBuffer buffer = ByteBuffer.allocateDirect(HEADER + ROOM);

  ByteBuffer buffer() {
    return buffer;
  }

  /** Writes a message. */
  void fill(Kind kind, int call, InputStream contents) {
    buffer.clear().position(HEADER);
    try (ByteBufOutputStream out =
        new ByteBufOutputStream(Unpooled.wrappedBuffer(buffer).clear())) {
      if (contents instanceof Drainable piece) {
        piece.drainTo(out);
      } else {
        out.write(contents.readNBytes(ROOM));
      }
      buffer
          .clear()
          .putInt(KINDS.indexOf(kind))
          .putInt(call)
          .putInt(out.writtenBytes())
          .limit(HEADER + out.writtenBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("it is in memory", e);
    }
  }

  /**
   * The kind of a received message.
   *
   * @throws IOException if its header is none of ours
   */
  Kind kind() throws IOException {
    int kind = buffer.getInt(0);
    if (kind < 0 || kind >= KINDS.size() || length() < 0 || length() > ROOM) {
      throw new IOException("sends what is no message of Garrison's");
    }
    return KINDS.get(kind);
  }

  int call() {
    return buffer.getInt(Integer.BYTES);
  }

  int length() {
    return buffer.getInt(2 * Integer.BYTES);
  }

  /** The contents, safe to print. */
  String text() {
    return PeerText.clean(UTF_8.decode(buffer.slice(HEADER, length())).toString());
  }

  /** The contents, valid until the envelope is reused. */
  InputStream contents() {
    return new BufferInput(buffer.slice(HEADER, length()));
  }
}
