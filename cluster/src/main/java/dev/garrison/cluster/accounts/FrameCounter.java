package dev.garrison.cluster.accounts;

import java.nio.ByteBuffer;
import java.util.function.ToIntFunction;

/**
 * Finds what the frames in a stream of bytes cost an {@link Account}, before anything parses them.
 * It reads only their headers. Not thread-safe.
 */
public final class FrameCounter {
  private static final int HTTP2_PREFACE = 24;
  private static final byte HTTP2_HEADERS = 1;

  /** Opening a stream takes about as long as so many other frames. */
  private static final int FRAMES_PER_STREAM = 32;

  private final byte[] header;
  private final ToIntFunction<ByteBuffer> bodyLength;
  private final ToIntFunction<ByteBuffer> weight;
  private int filled;
  private int skip;

  private FrameCounter(
      int skip,
      int headerLength,
      ToIntFunction<ByteBuffer> bodyLength,
      ToIntFunction<ByteBuffer> weight) {
    this.skip = skip;
    this.header = new byte[headerLength];
    this.bodyLength = bodyLength;
    this.weight = weight;
  }

  /** Counts the records of TLS (RFC 8446, section 5.1). */
  public static FrameCounter tls() {
    return new FrameCounter(0, 5, header -> header.getChar(3), header -> 1);
  }

  /** Counts the frames of HTTP/2 (RFC 9113, sections 3.4 and 4.1). */
  public static FrameCounter http2(boolean fromClient) {
    return new FrameCounter(
        fromClient ? HTTP2_PREFACE : 0,
        9,
        header -> header.getInt(0) >>> 8,
        header -> header.get(3) == HTTP2_HEADERS ? FRAMES_PER_STREAM : 1);
  }

  /** Consumes the stream's next bytes, and returns the cost of the headers that they complete. */
  public long cost(ByteBuffer bytes) {
    long frames = 0;
    while (bytes.remaining() > skip) {
      bytes.position(bytes.position() + skip);
      skip = 0;
      header[filled++] = bytes.get();
      if (filled == header.length) {
        ByteBuffer whole = ByteBuffer.wrap(header);
        frames += weight.applyAsInt(whole);
        skip = bodyLength.applyAsInt(whole);
        filled = 0;
      }
    }
    skip -= bytes.remaining();
    bytes.position(bytes.limit());
    return frames * Account.FRAME;
  }
}
