package dev.garrison.cluster.wire;

import com.google.protobuf.MessageLite;
import java.util.OptionalInt;

/**
 * One message of a stream.
 *
 * @param <M> the control messages of its direction
 */
public sealed interface Frame<M extends MessageLite>
    permits Frame.Control, Frame.Garbled, Frame.Raw, OutgoingPiece, IncomingPiece {
  /**
   * A control message.
   *
   * @param message its content
   * @param size in bytes, as received, which may be more than the content needs
   */
  record Control<M extends MessageLite>(M message, int size) implements Frame<M> {
    /** A message to be sent. */
    public Control(M message) {
      this(message, 1 + message.getSerializedSize());
    }
  }

  /**
   * A received message that is not a valid frame.
   *
   * @param problem one line
   * @param channel as given in its header; empty if there is no header
   * @param size in bytes
   */
  record Garbled<M extends MessageLite>(String problem, OptionalInt channel, int size)
      implements Frame<M> {}

  /**
   * Raw bytes to send, for a worker that breaks the protocol on purpose.
   *
   * @param bytes of the whole message
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Raw<M extends MessageLite>(byte[] bytes) implements Frame<M> {
    @Override
    public int size() {
      return bytes.length;
    }
  }

  /** Returns the control message, or {@code otherwise} for any other frame. */
  default M messageOr(M otherwise) {
    return this instanceof Control<M> control ? control.message() : otherwise;
  }

  /** Size in bytes. */
  int size();
}
