package dev.garrison.experiments.datasets;

import com.google.common.math.LongMath;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.text.UserBytes;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.ZipException;

/**
 * Unsigned bytes in the IDX format of the original MNIST distribution: a magic number, the
 * dimensions (all big-endian 32-bit integers), then the values. Gzip is unpacked while it is read.
 * Not changed once read.
 *
 * @param dimensions at least one, all positive
 * @param values row-major, as many as the product of the dimensions; not copied
 */
@SuppressWarnings("ArrayRecordComponent")
record IdxFile(ImmutableIntArray dimensions, byte[] values) {
  private static final int UNSIGNED_BYTES = 0x0800;
  // The best that deflate can do: a file of b bytes never holds more than 1032 b.
  private static final long DEFLATE_LIMIT = 1032;

  /**
   * Reads a whole file.
   *
   * @param file plain or .gz
   * @param rank number of dimensions it must have
   * @throws UserException if it is not such a file, is cut short, goes on after its end, or cannot
   *     be read
   */
  static IdxFile read(Path file, int rank) {
    try (DataInputStream in = new DataInputStream(UserBytes.open(file))) {
      int[] dimensions = header(file, rank, in);
      return new IdxFile(ImmutableIntArray.copyOf(dimensions), values(file, dimensions, in));
    } catch (EOFException e) {
      throw new UserException(file + ": truncated: it ends within its header", e);
    } catch (ZipException e) {
      throw new UserException(file + ": corrupt: not a sound gzip file: " + Reason.of(e), e);
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
  }

  /** Number of examples: the first dimension. */
  int count() {
    return dimensions.get(0);
  }

  private static int[] header(Path file, int rank, DataInputStream in) throws IOException {
    int expected = UNSIGNED_BYTES | rank;
    int magic = in.readInt();
    if (magic != expected) {
      throw new UserException(
          "%s: not an IDX file of %s: expected magic number 0x%08x, got 0x%08x"
              .formatted(file, rank == 1 ? "labels" : "images", expected, magic));
    }
    int[] dimensions = new int[rank];
    for (int i = 0; i < rank; i++) {
      dimensions[i] = in.readInt();
      if (dimensions[i] < 1) {
        throw new UserException(
            "%s: corrupt: expected positive dimensions, got %d".formatted(file, dimensions[i]));
      }
    }
    return dimensions;
  }

  private static byte[] values(Path file, int[] dimensions, InputStream in) throws IOException {
    long expected = 1;
    // Refused before memory for it is asked for: a corrupt header may promise anything.
    long most = Files.size(file) * DEFLATE_LIMIT;
    for (int dimension : dimensions) {
      expected = LongMath.saturatedMultiply(expected, dimension);
    }
    if (expected > most || expected > Integer.MAX_VALUE - 8) {
      throw new UserException(
          "%s: truncated or corrupt: its header %s promises %d bytes, the whole file has %d"
              .formatted(file, Arrays.toString(dimensions), expected, Files.size(file)));
    }
    byte[] values = new byte[(int) expected];
    int got = fill(values, in);
    if (got < values.length) {
      throw new UserException(
          "%s: truncated: expected %d bytes after the header, got %d"
              .formatted(file, values.length, got));
    }
    if (goesOn(file, in)) {
      throw new UserException(
          "%s: corrupt: expected %d bytes after the header, got more"
              .formatted(file, values.length));
    }
    return values;
  }

  private static boolean goesOn(Path file, InputStream in) throws IOException {
    try {
      return in.read() >= 0;
    } catch (EOFException e) {
      throw new UserException(file + ": truncated: its gzip trailer is cut short", e);
    }
  }

  private static int fill(byte[] values, InputStream in) throws IOException {
    int got = 0;
    try {
      while (got < values.length) {
        int count = in.read(values, got, values.length - got);
        if (count < 0) {
          return got;
        }
        got += count;
      }
    } catch (EOFException e) {
      // How a gzip stream says that it was cut.
      return got;
    }
    return got;
  }
}
