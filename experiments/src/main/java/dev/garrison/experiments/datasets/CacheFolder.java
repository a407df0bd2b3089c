package dev.garrison.experiments.datasets;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** Where downloads are kept, as each operating system wants it. */
public final class CacheFolder {
  private CacheFolder() {}

  /** That of this machine's user; it need not exist. */
  public static Path ofThisMachine() {
    return of(
        System.getenv(), System.getProperty("os.name"), Path.of(System.getProperty("user.home")));
  }

  /**
   * The folder; it need not exist.
   *
   * @param environment variables of the process
   * @param system name of the operating system, as in {@code os.name}
   * @param home the user's home folder
   */
  static Path of(Map<String, String> environment, String system, Path home) {
    String xdg = environment.getOrDefault("XDG_CACHE_HOME", "");
    // A relative path is to be ignored, says the XDG base directory specification.
    if (!xdg.isEmpty() && Path.of(xdg).isAbsolute()) {
      return Path.of(xdg, "garrison");
    }
    String name = system.toLowerCase(Locale.ROOT);
    if (name.startsWith("windows")) {
      String local = environment.getOrDefault("LOCALAPPDATA", "");
      Path base = local.isEmpty() ? home.resolve("AppData").resolve("Local") : Path.of(local);
      return base.resolve("garrison").resolve("cache");
    }
    if (name.startsWith("mac")) {
      return home.resolve("Library").resolve("Caches").resolve("garrison");
    }
    return home.resolve(".cache").resolve("garrison");
  }
}
