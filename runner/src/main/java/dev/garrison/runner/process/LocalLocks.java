package dev.garrison.runner.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes network file systems that are mounted with locks for one machine only. */
final class LocalLocks {
  private static final Path MOUNTS = Path.of("/proc/self/mounts");
  private static final Set<String> OPTIONS =
      Set.of("localflock", "nolock", "local_lock=all", "local_lock=posix", "nobrl");

  private LocalLocks() {}

  /**
   * The mount option that makes the locks of a real path local; empty if there is none, or the
   * system does not tell.
   */
  static Optional<String> option(Path folder) throws IOException {
    return Files.isReadable(MOUNTS)
        ? option(folder, new String(Files.readAllBytes(MOUNTS), UTF_8))
        : Optional.empty();
  }

  static Optional<String> option(Path folder, String mounts) {
    String deepest = "";
    String options = "";
    for (String line : mounts.lines().toList()) {
      List<String> fields = Splitter.on(' ').splitToList(line);
      String point = (fields.get(1).replace("\\040", " ") + "/").replace("//", "/");
      if ((folder + "/").startsWith(point) && point.length() >= deepest.length()) {
        deepest = point;
        options = fields.get(3);
      }
    }
    return Splitter.on(',').splitToStream(options).filter(OPTIONS::contains).findFirst();
  }
}
