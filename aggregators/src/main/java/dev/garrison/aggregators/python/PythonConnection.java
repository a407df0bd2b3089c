package dev.garrison.aggregators.python;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.io.CountingOutputStream;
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
import java.util.function.Supplier;

/**
 * The JVM's end of {@code connection.py}, which describes the format: a socket for numbers and
 * text, and a ring buffer in shared memory for rows. One thread.
 */
public final class PythonConnection implements Closeable {
  /** Begins the answer to a request that succeeded. */
  public static final String OK = "ok";

  private static final int SLOTS = 4;

  private final FloatBuffer ring;
  private final int slotLength;
  private final SharedRows shared = new SharedRows();
  private final SocketChannel socket;
  private final DataInputStream in;
  private final CountingOutputStream counted;
  private final DataOutputStream out;

  /** Maps the ring first, since Python deletes the folder as soon as the socket is connected. */
  public PythonConnection(Path folder) throws IOException {
    try (FileChannel file = FileChannel.open(folder.resolve("ring"), READ, WRITE)) {
      ring =
          file.map(FileChannel.MapMode.READ_WRITE, 0, file.size())
              .order(ByteOrder.nativeOrder())
              .asFloatBuffer();
    }
    slotLength = ring.capacity() / SLOTS;
    socket = SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("socket")));
    in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(socket)));
    counted = new CountingOutputStream(new BufferedOutputStream(Channels.newOutputStream(socket)));
    out = new DataOutputStream(counted);
  }

  /** Returns the number of bytes that were written to the socket or its buffer. */
  long written() {
    return counted.getCount();
  }

  public long readLong() throws IOException {
    return in.readLong();
  }

  public int readInt() throws IOException {
    return Math.toIntExact(readLong());
  }

  public int[] readInts() throws IOException {
    int[] values = new int[readInt()];
    for (int i = 0; i < values.length; i++) {
      values[i] = readInt();
    }
    return values;
  }

  public String readText() throws IOException {
    byte[] bytes = new byte[readInt()];
    in.readFully(bytes);
    return new String(bytes, UTF_8);
  }

  /** Fills arrays with the values of one message. */
  public void readRows(float[]... rows) throws IOException {
    long total = 0;
    for (float[] row : rows) {
      total += row.length;
    }
    long at = 0;
    for (float[] row : rows) {
      for (int column = 0; column < row.length; ) {
        if (at % slotLength == 0) {
          in.readByte();
        }
        int count = (int) Math.min(row.length - column, slotLength - at % slotLength);
        ring.get((int) (at % ring.capacity()), row, column, count);
        column += count;
        at += count;
        if (at % slotLength == 0 && at - slotLength + ring.capacity() < total) {
          passSlot();
        }
      }
    }
  }

  /**
   * Reads an answer that has rows, each followed by a few further values. It begins with the file
   * that holds the rows and their length, or with an empty text if the rows travel too.
   *
   * @param rows an empty one is not wanted
   * @param spare gives room for a row that is not wanted
   */
  public void readRowsWithTails(float[][] rows, float[][] tails, Supplier<float[]> spare)
      throws IOException {
    String file = readText();
    if (!file.isEmpty()) {
      shared.read(Path.of(file), readInt(), rows);
      readRows(tails);
      return;
    }
    float[][] all = new float[2 * rows.length][];
    for (int k = 0; k < rows.length; k++) {
      all[2 * k] = rows[k].length > 0 ? rows[k] : spare.get();
      all[2 * k + 1] = tails[k];
    }
    readRows(all);
  }

  /** Discards the values of one message. */
  public void skipRows(long total) throws IOException {
    for (long start = 0; start < total; start += slotLength) {
      in.readByte();
      if (start + ring.capacity() < total) {
        passSlot();
      }
    }
  }

  public void writeLong(long value) throws IOException {
    out.writeLong(value);
  }

  /** Writes the count, and then the values. */
  public void writeList(int... values) throws IOException {
    writeInts(values.length);
    writeInts(values);
  }

  /** Writes the count, and then the values. */
  public void writeLongs(long... values) throws IOException {
    writeInts(values.length);
    for (long value : values) {
      out.writeLong(value);
    }
  }

  public void writeInts(int... values) throws IOException {
    for (int value : values) {
      out.writeLong(value);
    }
  }

  public void writeText(String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    writeInts(bytes.length);
    out.write(bytes);
  }

  /** Ends a message with these values. The ring is free again once Python has replied. */
  public void writeRows(float[]... rows) throws IOException {
    long at = 0;
    for (float[] row : rows) {
      for (int column = 0; column < row.length; ) {
        if (at >= ring.capacity() && at % slotLength == 0) {
          in.readByte();
        }
        int count = (int) Math.min(row.length - column, slotLength - at % slotLength);
        ring.put((int) (at % ring.capacity()), row, column, count);
        column += count;
        at += count;
        if (at % slotLength == 0) {
          passSlot();
        }
      }
    }
    if (at % slotLength != 0) {
      out.writeByte(0);
    }
    flush();
  }

  private void passSlot() throws IOException {
    out.writeByte(0);
    flush();
  }

  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  /** Answers a question of a view in {@code step_view.py}. */
  public void reply(float[] values, int... numbers) throws IOException {
    writeText(OK);
    writeList(numbers);
    writeInts(values.length);
    writeRows(values);
  }
}
