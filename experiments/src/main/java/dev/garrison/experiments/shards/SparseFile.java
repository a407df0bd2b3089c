package dev.garrison.experiments.shards;

import com.google.common.io.CountingOutputStream;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.experiments.schema.TableLimits;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The sparse cells of a decoded shard, beside its {@link RowFile}. The file begins with the offset
 * of each row and of the end. A row is its cells, each as a count, the indices and the values, and
 * then their CRC-32C.
 *
 * @param size the number of rows
 */
record SparseFile(Path path, int size) {
  /** A row has at most one entry for each input, and one count for each column. */
  private static final int MAX_ROW_BYTES = 12 * TableLimits.INPUTS + Integer.BYTES;

  static SparseFile beside(RowFile rows) {
    return new SparseFile(Path.of(rows.path() + ".sparse"), rows.size());
  }

  /** Creates the file from the rows that a producer passes to the consumer that it gets. */
  void write(Consumer<Consumer<List<SparseCell>>> producer) throws IOException {
    Path part = Path.of(path + ".part");
    try {
      Files.deleteIfExists(part);
      Files.createFile(part, Durable.ownerOnly());
      long start = (size + 1L) * Long.BYTES;
      try (DataOutputStream offsets = new DataOutputStream(openAt(part, 0));
          CountingOutputStream rows = new CountingOutputStream(openAt(part, start))) {
        offsets.writeLong(start);
        producer.accept(cells ->
            UncheckedIo.run(() -> {
              rows.write(encode(cells));
              offsets.writeLong(start + rows.getCount());
            }));
      }
      Durable.publish(part, path);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private static OutputStream openAt(Path file, long position) throws IOException {
    return new BufferedOutputStream(
        Channels.newOutputStream(
            FileChannel.open(file, StandardOpenOption.WRITE).position(position)));
  }

  private static byte[] encode(List<SparseCell> cells) {
    int words = 1 + cells.stream().mapToInt(cell -> 1 + 2 * cell.indices().length).sum();
    byte[] bytes = new byte[words * Integer.BYTES];
    ByteBuffer row = ByteBuffer.wrap(bytes);
    for (SparseCell cell : cells) {
      row.putInt(cell.indices().length);
      IntStream.of(cell.indices()).forEachOrdered(row::putInt);
      for (float value : cell.values()) {
        row.putFloat(value);
      }
    }
    row.putInt(checksum(row));
    return bytes;
  }

  /** Reads some rows, and throws if one is damaged. */
  void read(IntStream rows, ObjIntConsumer<List<SparseCell>> sink) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      for (PrimitiveIterator.OfInt next = rows.iterator(); next.hasNext(); ) {
        int row = next.nextInt();
        ByteBuffer bounds = readFully(channel, (long) row * Long.BYTES, 2 * Long.BYTES);
        long start = bounds.getLong();
        long length = bounds.getLong() - start;
        if (start <= 0 || length < 2 * Integer.BYTES || length > MAX_ROW_BYTES) {
          throw new IOException("a row has a wrong offset");
        }
        sink.accept(decode(readFully(channel, start, (int) length)), row);
      }
    }
  }

  /** Checks all rows, or only the last, which shows that the file is complete. */
  void verify(boolean thorough) throws IOException {
    read(IntStream.range(thorough ? 0 : size - 1, size), (cells, row) -> {});
  }

  private static List<SparseCell> decode(ByteBuffer row) throws IOException {
    if (checksum(row) != row.getInt(row.capacity() - Integer.BYTES)) {
      throw new IOException("a row has a wrong checksum");
    }
    List<SparseCell> cells = new ArrayList<>();
    while (row.remaining() > Integer.BYTES) {
      int[] indices = new int[row.getInt()];
      Arrays.setAll(indices, k -> row.getInt());
      float[] values = new float[indices.length];
      for (int k = 0; k < values.length; k++) {
        values[k] = row.getFloat();
      }
      cells.add(new SparseCell(indices, values));
    }
    return cells;
  }

  private static ByteBuffer readFully(FileChannel channel, long position, int length)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, position + bytes.position()) < 0) {
        throw new EOFException("it ends within a row");
      }
    }
    return bytes.flip();
  }

  private static int checksum(ByteBuffer row) {
    CRC32C crc = new CRC32C();
    crc.update(row.slice(0, row.capacity() - Integer.BYTES));
    return (int) crc.getValue();
  }
}
