package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdxFileTest {
  @TempDir Path folder;

  @Test
  void readsPlainImages() throws IOException {
    IdxFile idx = IdxFile.read(write("a", IdxSamples.images(3, 2, 4)), 3);
    assertEquals(ImmutableIntArray.of(3, 2, 4), idx.dimensions());
    assertEquals(3, idx.count());
    assertEquals(24, idx.values().length);
    assertEquals(23, idx.values()[23]);
  }

  @Test
  void readsCompressedLabels() throws IOException {
    IdxFile idx = IdxFile.read(write("a.gz", IdxSamples.gzip(IdxSamples.labels(12))), 1);
    assertArrayEquals(new byte[] {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 1}, idx.values());
  }

  @Test
  void namesAWrongMagicNumber() throws IOException {
    Path file = write("a", IdxSamples.labels(12));
    assertEquals(
        file + ": not an IDX file of images: expected magic number 0x00000803, got 0x00000801",
        failure(file, 3));
    file = write("b", IdxSamples.images(1, 2, 2));
    assertEquals(
        file + ": not an IDX file of labels: expected magic number 0x00000801, got 0x00000803",
        failure(file, 1));
  }

  @Test
  void namesAnEmptyFile() throws IOException {
    Path file = write("a", new byte[0]);
    assertEquals(file + ": truncated: it ends within its header", failure(file, 1));
  }

  @Test
  void namesAFileThatEndsWithinItsHeader() throws IOException {
    Path file = write("a", Arrays.copyOf(IdxSamples.images(3, 2, 4), 13));
    assertEquals(file + ": truncated: it ends within its header", failure(file, 3));
  }

  @Test
  void namesATruncatedPlainFile() throws IOException {
    Path file = write("a", Arrays.copyOf(IdxSamples.images(3, 2, 4), 39));
    assertEquals(
        file + ": truncated: expected 24 bytes after the header, got 23", failure(file, 3));
  }

  @Test
  void namesATruncatedCompressedFile() throws IOException {
    byte[] whole = IdxSamples.gzip(IdxSamples.images(100, 28, 28));
    Path file = write("a.gz", Arrays.copyOf(whole, whole.length / 2));
    String message = failure(file, 3);
    assertTrue(
        message.startsWith(file + ": truncated: expected 78400 bytes after the header, got "),
        message);
  }

  @Test
  void namesACompressedFileWhoseLastBytesAreMissing() throws IOException {
    byte[] whole = IdxSamples.gzip(IdxSamples.labels(50));
    Path file = write("a.gz", Arrays.copyOf(whole, whole.length - 3));
    assertEquals(file + ": truncated: its gzip trailer is cut short", failure(file, 1));
  }

  @Test
  void namesACompressedFileWithAWrongChecksum() throws IOException {
    byte[] bytes = IdxSamples.gzip(IdxSamples.labels(50));
    bytes[bytes.length - 8] ^= 1;
    Path file = write("a.gz", bytes);
    assertEquals(file + ": corrupt: not a sound gzip file: Corrupt GZIP trailer", failure(file, 1));
  }

  @Test
  void gzipIsRecognizedByItsContentAndNotByTheName() throws IOException {
    assertEquals(50, IdxFile.read(write("a.gz", IdxSamples.labels(50)), 1).count());
  }

  @Test
  void namesAFileThatGoesOn() throws IOException {
    byte[] bytes = IdxSamples.labels(5);
    Path file = write("a", Arrays.copyOf(bytes, bytes.length + 1));
    assertEquals(file + ": corrupt: expected 5 bytes after the header, got more", failure(file, 1));
  }

  @Test
  void namesDimensionsThatAreNone() throws IOException {
    byte[] bytes = IdxSamples.images(3, 2, 4);
    ByteBuffer.wrap(bytes).putInt(8, -2);
    Path file = write("a", bytes);
    assertEquals(file + ": corrupt: expected positive dimensions, got -2", failure(file, 3));
  }

  @Test
  void refusesToAskForTheMemoryThatACorruptHeaderPromises() throws IOException {
    byte[] bytes = IdxSamples.images(3, 2, 4);
    ByteBuffer header = ByteBuffer.wrap(bytes);
    header.putInt(4, Integer.MAX_VALUE).putInt(8, Integer.MAX_VALUE).putInt(12, Integer.MAX_VALUE);
    Path file = write("a", bytes);
    assertEquals(
        file
            + ": truncated or corrupt: its header [2147483647, 2147483647, 2147483647] promises"
            + " 9223372036854775807 bytes, the whole file has 40",
        failure(file, 3));
  }

  @Test
  void namesAFileThatIsNotThere() {
    Path file = folder.resolve("nowhere");
    String message = failure(file, 1);
    assertTrue(message.startsWith(file + ": cannot be read: "), message);
  }

  private Path write(String name, byte[] bytes) throws IOException {
    return Files.write(folder.resolve(name), bytes);
  }

  private static String failure(Path file, int rank) {
    return assertThrows(UserException.class, () -> IdxFile.read(file, rank)).getMessage();
  }
}
