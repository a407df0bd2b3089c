package dev.garrison.results.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.file.Path;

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
    Durable.write(file, content);
  }

  /** A temporary name in a file's folder, to write to before {@link #publish}. */
  public static Path temporary(Path file) {
    return Durable.temporary(file);
  }

  /** Replaces a file with a completely written temporary one. */
  public static void publish(Path temporary, Path file) throws IOException {
    Durable.publish(temporary, file);
  }

  /** Forces a file's content to disk. */
  public static void force(Path file) throws IOException {
    Durable.sync(file);
  }

  /** Renames a file atomically and durably. */
  public static void move(Path from, Path to) throws IOException {
    Durable.move(from, to);
  }
}
