package dev.garrison.runner.stored;

import dev.garrison.core.files.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A derived schema in a temporary file. Readers and nodes need a file before the run has a folder.
 */
public final class TemporarySchema implements AutoCloseable {
  private final Path file;

  /** Writes the file. */
  public TemporarySchema(String json) {
    file =
        UncheckedIo.get(
            () -> Files.writeString(Files.createTempFile("garrison-schema-", ".json"), json));
  }

  /** Returns the file, which exists until this is closed. */
  public Path file() {
    return file;
  }

  @Override
  public void close() {
    UncheckedIo.run(() -> Files.deleteIfExists(file));
  }
}
