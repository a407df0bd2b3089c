package dev.garrison.results.records;

import dev.garrison.core.Reason;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/**
 * Writes to a file, and adds its name to every failure: the error of a full disk does not name it.
 */
public final class NamedFileStream extends OutputStream {
  private final Path file;
  private final OutputStream out;

  /** Opens a file as {@link Files#newOutputStream} does. */
  public NamedFileStream(Path file, OpenOption... options) throws IOException {
    this.file = file;
    this.out = Files.newOutputStream(file, options);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      throw Reason.at(file, e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      out.close();
    } catch (IOException e) {
      throw Reason.at(file, e);
    }
  }
}
