package dev.garrison.core.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A private temporary folder, which is deleted with all that is in it when this is closed. */
public record ScratchFolder(Path path) implements AutoCloseable {
  /** Makes one in the system's place for temporary files. */
  public static ScratchFolder create() throws IOException {
    return new ScratchFolder(Files.createTempDirectory("garrison-"));
  }

  /** Makes one in a given folder, from where its contents can be moved atomically. */
  public static ScratchFolder in(Path parent, String prefix) throws IOException {
    return new ScratchFolder(Files.createTempDirectory(parent, prefix));
  }

  /** Returns a path in the folder. */
  public Path resolve(String name) {
    return path.resolve(name);
  }

  @Override
  public void close() throws IOException {
    Durable.discard(path);
  }
}
