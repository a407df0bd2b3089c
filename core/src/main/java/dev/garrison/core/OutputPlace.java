package dev.garrison.core;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Finds out, before the work, whether its results can be written where an option says. */
public final class OutputPlace {
  private OutputPlace() {}

  /**
   * Checks that a folder is there and can be written to, or can be made.
   *
   * @param option that names it
   * @throws UserException if not
   */
  public static void checkFolder(String option, Path dir) {
    check(option, dir, dir.toAbsolutePath());
  }

  private static void check(String option, Path output, Path dir) {
    Path there = dir;
    while (there != null && !Files.exists(there)) {
      there = there.getParent();
    }
    if (there == null || !Files.isDirectory(there)) {
      throw new UserException("--" + option + " " + output + ": " + there + " is not a folder");
    }
    try {
      // To ask for the rights is not enough: root has them all, also where nothing can be written
      Files.delete(Files.createTempFile(there, ".garrison-", ".tmp"));
    } catch (IOException e) {
      throw new UserException(
          "--%s %s: %s cannot be written to: %s".formatted(option, output, there, Reason.of(e)), e);
    }
  }

  /** As above, for a folder that must not be there yet. */
  public static void checkNewFolder(String option, Path dir) {
    if (Files.exists(dir, LinkOption.NOFOLLOW_LINKS)) {
      throw new UserException("--" + option + " " + dir + ": already exists; name a new folder");
    }
    checkFolder(option, dir);
  }

  /** Checks that a file can be made or replaced as a whole, which a device or a pipe cannot. */
  public static void checkFile(String option, Path file) {
    checkStream(option, file);
    if ((Files.exists(file) && !Files.isRegularFile(file))
        || file.toString().matches("/dev/(std...|fd/.*)")) {
      throw UserException.option(option, file, "is a device or a pipe; name a file");
    }
  }

  /** Checks that a file or a device is there and can be written to, or that a file can be made. */
  public static void checkStream(String option, Path file) {
    if (Files.isDirectory(file)) {
      throw new UserException("--" + option + " " + file + ": is a folder, expected a file");
    }
    if (!Files.exists(file)) {
      check(option, file, file.toAbsolutePath().getParent());
    } else if (!Files.isWritable(file)) {
      throw new UserException("--" + option + " " + file + ": is not writable");
    }
  }
}
