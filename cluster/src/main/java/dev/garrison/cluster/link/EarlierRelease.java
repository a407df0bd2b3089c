package dev.garrison.cluster.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.proto.Refused;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.Version;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * Recognizes the nodes and servers of releases up to 0.7.0, which speak gRPC, and turns them into a
 * refusal that names both versions. The constants are those of HTTP/2 (RFC 9113).
 */
final class EarlierRelease {
  private static final String VERSIONS = "0.7.0 or earlier";
  private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
  private static final int FRAME_HEADER = 9;
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int SETTINGS = 4;
  private static final int END_HEADERS = 4;

  /** Status 200 and gRPC's content type, in HPACK (RFC 7541). */
  private static final byte[] RESPONSE_HEADERS =
      Bytes.concat(new byte[] {(byte) 0x88, 0x0f, 0x10, 16}, "application/grpc".getBytes(US_ASCII));

  /** A server sends about three frames of HTTP/2 before its call. */
  private static final int MAX_FRAMES = 10;

  private EarlierRelease() {}

  /** Whether a node's first bytes are the settings of HTTP/2. */
  static boolean isNode(ByteBuffer first) {
    return first.getShort(0) == 0 && first.get(3) == SETTINGS;
  }

  /** Whether a server's first bytes begin the preface of HTTP/2. */
  static boolean isServer(ByteBuffer first) {
    return first.equals(ByteBuffer.wrap(PREFACE, 0, first.remaining()));
  }

  /** Returns the frame with which an earlier node would refuse this server, if it could. */
  static byte[] refusalByNode() throws IOException {
    return refusal(VERSIONS, Version.read());
  }

  /**
   * Answers an earlier server's call with a refusal, which it shows to its user.
   *
   * @param read how many bytes of the preface have been read
   */
  static void refuseServer(LinkSocket socket, int read) throws IOException {
    socket.exchange(frame(SETTINGS, 0, 0, new byte[0]), PREFACE.length - read);
    for (int frames = 0; frames < MAX_FRAMES; frames++) {
      ByteBuffer header = socket.exchange(new byte[0], FRAME_HEADER);
      int length = header.getInt(0) >>> Byte.SIZE;
      int stream = header.getInt(5);
      if (header.get(3) == HEADERS) {
        byte[] refusal = refusal(Version.read(), VERSIONS);
        byte[] message = Bytes.concat(new byte[1], Ints.toByteArray(refusal.length), refusal);
        socket.exchange(frame(HEADERS, END_HEADERS, stream, RESPONSE_HEADERS), 0);
        socket.exchange(frame(DATA, 0, stream, message), 0);
        return;
      } else if (length > MessageReader.MAX_GREETING) {
        break;
      }
      socket.exchange(new byte[0], length);
    }
    throw new ProtocolException("the caller speaks HTTP/2, but makes no call");
  }

  private static byte[] refusal(String node, String server) throws IOException {
    String reason =
        "runs Garrison %s, the parameter server %s; give both the same release"
            .formatted(node, server);
    ToServer refused =
        ToServer.newBuilder().setRefused(Refused.newBuilder().setReason(reason)).build();
    return NodeMethod.TRAIN.streamResponse(new Frame.Control<>(refused)).readAllBytes();
  }

  private static byte[] frame(int type, int flags, int stream, byte[] payload) {
    return ByteBuffer.allocate(FRAME_HEADER + payload.length)
        .putInt((payload.length << Byte.SIZE) | type)
        .put((byte) flags)
        .putInt(stream)
        .put(payload)
        .array();
  }
}
