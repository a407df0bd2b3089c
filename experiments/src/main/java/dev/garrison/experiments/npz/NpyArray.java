package dev.garrison.experiments.npz;

import com.google.common.collect.ImmutableList;
import com.google.common.io.ByteStreams;
import com.google.common.io.Closer;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * Streams the rows of a NumPy array while its {@link NpzFile} is open. Every failure is a {@link
 * UserException} that names file and array. One thread.
 */
public final class NpyArray {
  private static final int BLOCK_BYTES = 16 << 20;

  private final String subject;
  private final CheckedInputStream in;
  private final OptionalLong crc;
  private final NpyHeader header;
  private final int rowSize;

  /** Null for an array in row-major order. */
  private final NpyColumns columns;

  private ByteBuffer block = ByteBuffer.allocate(0);
  private int nextRow;
  private Optional<BitSet> unusable = Optional.empty();

  NpyArray(String subject, InputStream bytes, long size, OptionalLong crc, Closer resources) {
    this.subject = subject;
    this.crc = crc;
    in = resources.register(new CheckedInputStream(bytes, new CRC32()));
    try {
      header = NpyHeader.read(in, size);
      columns = header.columnMajor() ? resources.register(new NpyColumns(header)) : null;
    } catch (IOException e) {
      throw error(Reason.withFile(e)).because(e);
    }
    rowSize = header.rowSize();
  }

  /** Length of the first axis, at least 1. */
  public int rows() {
    return header.rows();
  }

  /** The other axes; [1] if there are none. */
  public ImmutableList<Integer> rowShape() {
    return header.rowShape();
  }

  /** Values in a row. */
  public int rowSize() {
    return rowSize;
  }

  /** Reads the next row. Refuses a value that is not a finite float. */
  public void read(float[] into, int offset) {
    if (type().isText()) {
      throw error("holds text; expected numbers");
    }
    advance();
    for (int k = 0; k < rowSize; k++) {
      double value = type().number(block);
      into[offset + k] = (float) value;
      if (!Float.isFinite(into[offset + k])) {
        into[offset + k] = 0;
        reject(
            error(
                    "example %d, value %d (both from 0): expected a finite float32, got %s"
                        .formatted(nextRow - 1, k, value))
                .withRemedy("replace it, or leave the example out"));
      }
    }
  }

  /** An error about this array. */
  public UserException error(String problem) {
    return new UserException(subject + ": " + problem);
  }

  /** Has rows with unusable values marked from now on, and not refused. */
  void markUnusableIn(BitSet rows) {
    unusable = Optional.of(rows);
  }

  /** Marks or refuses the row that was read last. */
  void reject(UserException why) {
    unusable.orElseThrow(() -> why).set(nextRow - 1);
  }

  NpyType type() {
    return header.type();
  }

  /** Reads the next row, which is one text. */
  String readText() {
    advance();
    try {
      return type().text(block);
    } catch (IOException e) {
      throw error("example %d: %s".formatted(nextRow - 1, Reason.of(e))).because(e);
    }
  }

  private void advance() {
    Objects.checkIndex(nextRow, rows());
    if (!block.hasRemaining()) {
      try {
        fill();
      } catch (IOException e) {
        throw error("cannot be read: " + Reason.withFile(e)).because(e);
      }
    }
    nextRow++;
  }

  private void fill() throws IOException {
    int count = Math.min(rows() - nextRow, Math.max(1, BLOCK_BYTES / header.rowBytes()));
    int bytes = count * header.rowBytes();
    if (nextRow == 0) {
      block = ByteBuffer.allocate(bytes).order(type().order());
      if (columns != null) {
        columns.copyFrom(in);
      }
    }
    if (columns == null) {
      ByteStreams.readFully(in, block.array(), 0, bytes);
    } else {
      columns.read(nextRow, count, block.array());
    }
    block.clear().limit(bytes);
    // ZipFile leaves this to its callers
    if (nextRow + count == rows()
        && crc.isPresent()
        && crc.getAsLong() != in.getChecksum().getValue()) {
      throw error("is damaged: wrong checksum").withRemedy("copy or save the file again");
    }
  }
}
