package dev.garrison.runner.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The terminal on standard error, as described by the launcher. Any thread. */
public final class Terminal {
  private static final int DEFAULT_WIDTH = 80;
  private static final int LEAST_WIDTH = 40;

  private Terminal() {}

  /**
   * Connects {@code System.err} to the real standard error, past the launcher's filter: that delays
   * lines, and would hold back a progress bar. For entry points.
   */
  public static void writeToItDirectly() {
    String stderr = System.getProperty("garrison.stderr");
    if (stderr == null) {
      return;
    }
    try {
      // Java has no other way to a descriptor. Opening /dev/fd/N fails for a socket or another
      // user's terminal.
      Constructor<FileDescriptor> descriptor =
          FileDescriptor.class.getDeclaredConstructor(int.class);
      descriptor.setAccessible(true);
      System.setErr(
          new PrintStream(
              new FileOutputStream(descriptor.newInstance(Integer.parseInt(stderr))), true, UTF_8));
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      System.err.println("warn: lines on standard error may come late in this Java: " + e);
    }
  }

  /** Where a child process writes its errors if it is a program with a launcher of its own. */
  public static ProcessBuilder.Redirect forChildren() {
    String stderr = System.getProperty("garrison.stderr");
    Path place = Path.of("/dev/fd/" + stderr);
    return width(0) == 0 || !Files.isWritable(place)
        ? ProcessBuilder.Redirect.INHERIT
        : ProcessBuilder.Redirect.appendTo(place.toFile());
  }

  /** Whether standard output is known to go to this terminal too. */
  public static boolean showsStandardOutput() {
    Path stderr = Path.of("/dev/fd/" + System.getProperty("garrison.stderr", "2"));
    try {
      return width(0) > 0 && Files.isSameFile(Path.of("/dev/fd/1"), stderr);
    } catch (IOException noSuchDevice) {
      return false;
    }
  }

  /** The terminal's columns. */
  public static int width(int otherwise) {
    return Integer.getInteger("garrison.terminal", otherwise);
  }

  /** Columns for pages and tables, even without a terminal. */
  public static int pageWidth() {
    return Math.max(LEAST_WIDTH, width(DEFAULT_WIDTH));
  }
}
