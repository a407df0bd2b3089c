package dev.garrison.core.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.READ;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;

/** Appends to an existing file with the guarantee of {@link Durable}. One thread at a time. */
public final class DurableLog implements Closeable {
  // Unlike a FileChannel, neither of these is closed by an interrupt
  private final OutputStream out;
  private final AsynchronousFileChannel disk;

  /** Opens the file. Whoever created it has synced its folder. */
  public DurableLog(Path file) throws IOException {
    // For reading, since an append-only file (chattr +a) refuses other writers
    disk = AsynchronousFileChannel.open(file, READ);
    try {
      out = new FileOutputStream(file.toFile(), true);
    } catch (IOException e) {
      disk.close();
      throw e;
    }
  }

  /** Returns once the disk has the text. */
  public void append(String text) throws IOException {
    out.write(text.getBytes(UTF_8));
    disk.force(true);
  }

  @Override
  public void close() throws IOException {
    try (disk) {
      out.close();
    }
  }
}
