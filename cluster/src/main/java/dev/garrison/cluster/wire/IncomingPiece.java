package dev.garrison.cluster.wire;

import com.google.protobuf.MessageLite;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import io.grpc.HasByteBuffer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A received piece of a vector, still in the transport's buffers. Its values can be read only once,
 * and only while the message is handled, because the buffers are then reused. One thread.
 */
public final class IncomingPiece<M extends MessageLite> implements Frame<M> {
  private final PieceHeader header;
  private final int bytes;
  private final InputStream in;

  /**
   * @param bytes number of bytes of the values
   * @param in positioned at the first value; has at least that many bytes
   */
  IncomingPiece(PieceHeader header, int bytes, InputStream in) {
    this.header = header;
    this.bytes = bytes;
    this.in = in;
  }

  /** The header, which is valid. */
  public PieceHeader header() {
    return header;
  }

  @Override
  public int size() {
    return PieceHeader.SIZE + bytes;
  }

  /** Receives the values in parts. */
  public interface ByteTaker {
    /**
     * Receives the next part.
     *
     * @param bytes reused after the call
     * @param count the size of this part
     * @param before the size of all earlier parts
     */
    void take(byte[] bytes, int count, int before);
  }

  /** Number of bytes of all values. */
  public int bytes() {
    return bytes;
  }

  /**
   * Passes on all values as bytes.
   *
   * @param most number of bytes per call; only the last call may pass fewer
   */
  public void readBytes(int most, ByteTaker taker) {
    byte[] chunk = new byte[Math.min(most, bytes)];
    try {
      int left = bytes;
      while (left > 0) {
        int some = in.readNBytes(chunk, 0, Math.min(chunk.length, left));
        taker.take(chunk, some, bytes - left);
        left -= some;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** As {@link #readBytes} in a codec's chunks, but sizes are numbers of values. */
  public void readChunks(Codec codec, ByteTaker taker) {
    int chunk = CodedPieces.of(codec).chunk();
    int size = codec.bytes(chunk);
    readBytes(
        size,
        (coded, length, before) -> {
          int done = before / size * chunk;
          taker.take(coded, Math.min(chunk, header.count() - done), done);
        });
  }

  /** As {@link #decode}, but the values of a plain codec must come as floats. */
  public boolean read(Codec codec, Payload into, int at) {
    if (!codec.isPlain()) {
      return decode(codec, into, at);
    }
    if (header.coded()) {
      return false;
    }
    readInto(into.toFloats(), at);
    return true;
  }

  /**
   * Decodes all values.
   *
   * @param into receives them from position {@code at} on, where a granule must begin
   * @return false, without reading anything, if the values are not in this codec
   */
  public boolean decode(Codec codec, Payload into, int at) {
    int count = header.count();
    if (!header.coded() || count % codec.granule() != 0 && at + count != into.dimension()) {
      return false;
    }
    if (bytes != codec.bytes(count)) {
      return false;
    }
    readChunks(codec, (coded, some, done) -> codec.decode(coded, 0, into, at + done, some));
    return true;
  }

  /**
   * Copies all floats directly from the transport's buffers.
   *
   * @param out receives them from index {@code at} on
   */
  public void readInto(float[] out, int at) {
    try {
      int end = at + header.count();
      int next = at;
      boolean direct = in instanceof HasByteBuffer buffers && buffers.byteBufferSupported();
      while (next < end) {
        int some = direct ? readBuffer(out, next, end) : 0;
        next += some > 0 ? some : readOne(out, next);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the complete values of the next buffer; returns 0 if it holds only part of a value. */
  private int readBuffer(float[] out, int at, int end) throws IOException {
    ByteBuffer buffer = ((HasByteBuffer) in).getByteBuffer();
    int some = Math.min(end - at, buffer.remaining() / Float.BYTES);
    if (some > 0) {
      buffer.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(out, at, some);
      in.skipNBytes((long) Float.BYTES * some);
    }
    return some;
  }

  private int readOne(float[] out, int at) throws IOException {
    byte[] value = new byte[Float.BYTES];
    in.readNBytes(value, 0, Float.BYTES);
    ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(out, at, 1);
    return 1;
  }
}
