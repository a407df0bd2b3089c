package dev.garrison.cluster.wire;

import dev.garrison.experiments.Parameters;
import java.io.IOException;
import java.io.OutputStream;

/** Parameters as floats. Any thread. */
record ParametersSource(Parameters parameters) implements PieceSource {
  /** Long, since each reading of a tensor costs as much as copying some kilobytes. */
  private static final ThreadLocal<byte[]> BUFFER =
      ThreadLocal.withInitial(() -> new byte[1 << 16]);

  @Override
  public void write(long from, int count, OutputStream out) throws IOException {
    byte[] buffer = BUFFER.get();
    long end = Float.BYTES * (from + count);
    for (long at = Float.BYTES * from; at < end; at += buffer.length) {
      int some = (int) Math.min(buffer.length, end - at);
      parameters.readBytes(at, buffer, 0, some);
      out.write(buffer, 0, some);
    }
  }
}
