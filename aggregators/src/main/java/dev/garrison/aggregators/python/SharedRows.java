package dev.garrison.aggregators.python;

import dev.garrison.aggregators.kernels.Helpers;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** The file into which {@code shared_rows.py} has a step's gradients written. Not thread-safe. */
@SuppressWarnings("MustBeClosedChecker") // A mapping lasts until the next one, or the process ends
final class SharedRows {
  private FloatBuffer values = FloatBuffer.allocate(0);
  private Path mapped = Path.of("");
  private Arena mapping = Arena.ofShared();

  /**
   * Copies the file's first rows, with the help of other threads.
   *
   * @param file another one for each command of the process
   * @param length of each of the file's rows
   * @param rows have that length, or are empty if they are not wanted
   */
  void read(Path file, int length, float[][] rows) throws IOException {
    if (!file.equals(mapped) || values.capacity() < rows.length * length) {
      // A deleted file takes room for as long as it is mapped
      mapping.close();
      mapping = Arena.ofShared();
      try (FileChannel channel = FileChannel.open(file)) {
        values =
            channel
                .map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), mapping)
                .asByteBuffer()
                .order(ByteOrder.nativeOrder())
                .asFloatBuffer();
      }
      mapped = file;
    }
    AtomicInteger next = new AtomicInteger();
    Helpers.share(
        rows.length,
        () -> {
          for (int k = next.getAndIncrement(); k < rows.length; k = next.getAndIncrement()) {
            values.get(k * length, rows[k]);
          }
        });
  }
}
