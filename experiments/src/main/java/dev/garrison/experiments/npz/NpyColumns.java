package dev.garrison.experiments.npz;

import com.google.common.io.ByteStreams;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/**
 * Reads rows from an array in column-major order, which pandas often produces. A row is spread over
 * the whole array, so the values are copied to a temporary file. One thread.
 */
final class NpyColumns implements Closeable {
  private final NpyHeader header;
  private final FileChannel copy;

  NpyColumns(NpyHeader header) throws IOException {
    this.header = header;
    copy =
        FileChannel.open(
            Files.createTempFile("garrison-", ".npy"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  void copyFrom(InputStream values) throws IOException {
    ByteStreams.limit(values, (long) header.rows() * header.rowBytes())
        .transferTo(Channels.newOutputStream(copy));
  }

  /** Reads consecutive rows, in row-major order. */
  void read(int first, int count, byte[] rows) throws IOException {
    int size = header.type().size();
    int rowBytes = header.rowBytes();
    ByteBuffer values = ByteBuffer.allocate(count * size);
    for (int column = 0; column < rowBytes / size; column++) {
      long start = ((long) column * header.rows() + first) * size;
      values.clear();
      while (values.hasRemaining()) {
        if (copy.read(values, start + values.position()) < 0) {
          throw new EOFException();
        }
      }
      int offset = rowMajor(column) * size;
      for (int row = 0; row < count; row++) {
        values.get(row * size, rows, row * rowBytes + offset, size);
      }
    }
  }

  private int rowMajor(int column) {
    int index = 0;
    int rest = column;
    for (int length : header.rowShape()) {
      index = index * length + rest % length;
      rest /= length;
    }
    return index;
  }

  @Override
  public void close() throws IOException {
    copy.close();
  }
}
