package dev.garrison.cluster.dial;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** What other machines call this one. */
public final class ThisHost {
  private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");

  private ThisHost() {}

  /**
   * The variable {@code GARRISON_HOST}, or else the machine's name.
   *
   * @throws UserException if there is neither
   */
  public static String name() {
    String given = System.getenv("GARRISON_HOST");
    if (given != null) {
      return given;
    }
    try {
      // The JDK tells only a name that it can look up
      return Files.exists(KERNEL)
          ? Files.readString(KERNEL).strip()
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      throw new UserException("this machine does not know its name; set GARRISON_HOST", e);
    }
  }
}
