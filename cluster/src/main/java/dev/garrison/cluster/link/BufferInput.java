package dev.garrison.cluster.link;

import io.grpc.HasByteBuffer;
import io.grpc.KnownLength;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads a buffer, and lends it to a marshaller that can copy from it. Not thread-safe. */
public final class BufferInput extends InputStream implements HasByteBuffer, KnownLength {
  private final ByteBuffer bytes;

  /** Reads from the buffer's position, and advances it. */
  public BufferInput(ByteBuffer bytes) {
    this.bytes = bytes;
  }

  @Override
  public int available() {
    return bytes.remaining();
  }

  @Override
  public int read() {
    return bytes.hasRemaining() ? Byte.toUnsignedInt(bytes.get()) : -1;
  }

  @Override
  public int read(byte[] into, int at, int most) {
    int count = Math.min(most, bytes.remaining());
    bytes.get(into, at, count);
    return count == 0 && most > 0 ? -1 : count;
  }

  @Override
  public long skip(long most) {
    int count = (int) Math.max(0, Math.min(most, bytes.remaining()));
    bytes.position(bytes.position() + count);
    return count;
  }

  @Override
  public boolean byteBufferSupported() {
    return true;
  }

  @Override
  public ByteBuffer getByteBuffer() {
    return bytes.slice();
  }
}
