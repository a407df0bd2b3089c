package dev.garrison.aggregators.internal.python;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * The JVM's end of {@code _connection.py}, which describes the format: a socket for numbers and
 * text, and a ring buffer in shared memory for rows. One thread.
 */
final class PythonConnection implements Closeable {
  private static final int SLOTS = 4;

  private final FloatBuffer ring;
  private final int slotLength;
  private final SocketChannel socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  /** Maps the ring first, since Python deletes the folder as soon as the socket is connected. */
  PythonConnection(Path folder) throws IOException {
    try (FileChannel file = FileChannel.open(folder.resolve("ring"), READ, WRITE)) {
      ring =
          file.map(FileChannel.MapMode.READ_WRITE, 0, file.size())
              .order(ByteOrder.nativeOrder())
              .asFloatBuffer();
    }
    slotLength = ring.capacity() / SLOTS;
    socket = SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("socket")));
    in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(socket)));
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(socket)));
  }

  long readLong() throws IOException {
    return in.readLong();
  }

  int readInt() throws IOException {
    return Math.toIntExact(readLong());
  }

  int[] readInts() throws IOException {
    int[] values = new int[readInt()];
    for (int i = 0; i < values.length; i++) {
      values[i] = readInt();
    }
    return values;
  }

  String readText() throws IOException {
    byte[] bytes = new byte[readInt()];
    in.readFully(bytes);
    return new String(bytes, UTF_8);
  }

  /** Fills rows of length d. The values for a row that is null are discarded. */
  void readRows(float[][] rows, int d) throws IOException {
    long total = (long) rows.length * d;
    for (long start = 0; start < total; start += slotLength) {
      in.readByte();
      long end = Math.min(start + slotLength, total);
      for (long at = start; at < end; ) {
        float[] row = rows[(int) (at / d)];
        int column = (int) (at % d);
        int count = (int) Math.min(d - column, end - at);
        if (row != null) {
          ring.get((int) (at % ring.capacity()), row, column, count);
        }
        at += count;
      }
      if (start + ring.capacity() < total) {
        passSlot();
      }
    }
  }

  void writeInts(int... values) throws IOException {
    for (int value : values) {
      out.writeLong(value);
    }
  }

  void writeText(String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    writeInts(bytes.length);
    out.write(bytes);
  }

  void writeRow(float[] row) throws IOException {
    for (int start = 0; start < row.length; start += slotLength) {
      if (start >= ring.capacity()) {
        in.readByte();
      }
      ring.put(start % ring.capacity(), row, start, Math.min(slotLength, row.length - start));
      passSlot();
    }
  }

  private void passSlot() throws IOException {
    out.writeByte(0);
    flush();
  }

  void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
