package dev.garrison.runner.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.Reason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files that are either complete or absent, even after a crash of the machine. */
public final class DurableFiles {
  private DurableFiles() {}

  /** Replaces a file with a text in UTF-8. */
  public static void write(Path file, String text) throws IOException {
    write(file, text.getBytes(UTF_8));
  }

  /**
   * Replaces a file; creates its folder if necessary.
   *
   * @throws IOException naming the file; the previous file is unchanged then, and no temporary file
   *     remains
   */
  public static void write(Path file, byte[] content) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
    }
    Path temporary = temporary(file);
    try {
      // Not through a link that somebody has left there
      if (Files.isSymbolicLink(temporary)) {
        Files.delete(temporary);
      }
      Files.write(temporary, content);
      publish(temporary, file);
    } catch (IOException e) {
      throw Reason.at(file, e);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** A temporary name in a file's folder, to write to before {@link #publish}. */
  public static Path temporary(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".tmp");
  }

  /** Replaces a file with a completely written temporary one. */
  public static void publish(Path temporary, Path file) throws IOException {
    force(temporary);
    move(temporary, file);
  }

  /** Forces a file's content to disk. */
  public static void force(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Renames a file atomically and durably. */
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel parent =
        FileChannel.open(to.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
      parent.force(true);
    }
  }
}
