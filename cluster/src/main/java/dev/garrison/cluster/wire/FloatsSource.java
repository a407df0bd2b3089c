package dev.garrison.cluster.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;

/** An array's values as floats. Thread-safe. */
@SuppressWarnings("ArrayRecordComponent")
record FloatsSource(float[] values) implements PieceSource {
  /** Long, since each write passes through several layers of gRPC and Netty. */
  private static final ThreadLocal<byte[]> BUFFER =
      ThreadLocal.withInitial(() -> new byte[1 << 16]);

  @Override
  public void write(long from, int count, OutputStream out) throws IOException {
    if (out instanceof FloatOutput direct) {
      direct.writeFloats(values, Math.toIntExact(from), count);
      return;
    }
    byte[] buffer = BUFFER.get();
    FloatBuffer floats = ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer();
    int end = Math.toIntExact(from + count);
    int at = (int) from;
    while (at < end) {
      int some = Math.min(floats.capacity(), end - at);
      floats.put(0, values, at, some);
      out.write(buffer, 0, Float.BYTES * some);
      at += some;
    }
  }
}
