package dev.garrison.cluster.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Reason;
import io.grpc.Status;
import java.io.EOFException;
import java.nio.ByteBuffer;

/**
 * What a connection carries after the greeting. On the wire, a prefix of the kind's number and the
 * body's length precedes the body.
 */
record Message(Kind kind, ByteBuffer body) {
  /** Bytes of the prefix: one for the kind, and four for the length, in little-endian order. */
  static final int PREFIX = 5;

  /** The kinds, with their numbers on the wire and the range of their bodies' lengths. */
  enum Kind {
    /** A frame of the nodes' protocol. */
    FRAME(0, 0, FrameMarshaller.LONGEST),

    /** A sign of life, which is not answered. */
    PING(1, 0, 0),

    /** The sender's last message: one of gRPC's status codes in a byte, and a reason in UTF-8. */
    CLOSE(2, 1, 2048);

    final int number;
    final int minLength;
    final int maxLength;

    Kind(int number, int minLength, int maxLength) {
      this.number = number;
      this.minLength = minLength;
      this.maxLength = maxLength;
    }
  }

  /** Encodes the body of a {@link Kind#CLOSE}. */
  static ByteBuffer closing(Status status) {
    String reason = status.getDescription() == null ? "" : status.getDescription();
    if (reason.isEmpty() && status.getCause() != null) {
      String failure =
          status.getCause() instanceof EOFException
              ? "nothing more could be received"
              : Reason.of(status.getCause());
      reason = "the connection broke at its end (" + failure + "); check the network on the way";
    }
    byte[] text = PeerText.clean(reason).getBytes(UTF_8);
    return ByteBuffer.allocate(1 + text.length)
        .put((byte) status.getCode().value())
        .put(text)
        .flip();
  }

  /** Decodes a {@link Kind#CLOSE}. Its reason is sanitized, and an unknown code is UNKNOWN. */
  Status status() {
    Status status = Status.fromCodeValue(body.get(0));
    String reason = UTF_8.decode(body.slice(1, body.limit() - 1)).toString();
    return reason.isEmpty() ? status : status.withDescription(PeerText.clean(reason));
  }
}
