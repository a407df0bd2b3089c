package dev.garrison.experiments.shards;

import dev.garrison.core.files.UncheckedIo;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A shard's decoded rows, of which any can be read at once. Each is its doubles and their CRC-32C.
 *
 * @param size the number of rows
 * @param width the doubles in a row
 */
record RowFile(Path path, int size, int width) {
  static int rowBytes(int width) {
    return width * Double.BYTES + Integer.BYTES;
  }

  static ByteBuffer buffer(int rows, int width) {
    return ByteBuffer.allocate(rows * rowBytes(width)).order(ByteOrder.LITTLE_ENDIAN);
  }

  long bytes() {
    return (long) size * rowBytes(width);
  }

  /** Appends each row that it gets to a stream. */
  Consumer<double[]> writer(OutputStream out) {
    ByteBuffer bytes = buffer(1, width);
    return row -> {
      bytes.asDoubleBuffer().put(row);
      bytes.putInt(width * Double.BYTES, checksum(bytes, 0));
      UncheckedIo.run(() -> out.write(bytes.array(), bytes.arrayOffset(), bytes.capacity()));
    };
  }

  /** Appends some rows to a buffer, and checks them. */
  void read(FileChannel channel, int first, int count, ByteBuffer target) throws IOException {
    int from = target.position();
    target.limit(from + count * rowBytes(width));
    while (target.hasRemaining()) {
      if (channel.read(target, (long) first * rowBytes(width) + target.position() - from) < 0) {
        throw new EOFException();
      }
    }
    for (int row = from; row < target.limit(); row += rowBytes(width)) {
      if (checksum(target, row) != target.getInt(row + width * Double.BYTES)) {
        throw new IOException("a row has a wrong checksum");
      }
    }
  }

  /** Reads all rows, and throws if one is damaged. */
  void verify() throws IOException {
    int most = Math.max(1, (1 << 20) / rowBytes(width));
    ByteBuffer some = buffer(Math.min(most, size), width);
    try (FileChannel channel = FileChannel.open(path)) {
      for (long first = 0; first < size; first += most) {
        read(channel, (int) first, (int) Math.min(most, size - first), some.clear());
      }
    }
  }

  private int checksum(ByteBuffer rows, int offset) {
    CRC32C crc = new CRC32C();
    int start = rows.arrayOffset() + offset;
    crc.update(rows.array(), start, width * Double.BYTES);
    return (int) crc.getValue();
  }
}
