package dev.garrison.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A release, whose sources {@code .ci/engines} provides. */
public record Release(String commit, String version) {
  /** The {@code @MethodSource} of a test for each release. */
  public static final String EACH = "dev.garrison.testing.Release#all";

  /** Those of release/releases.txt, oldest first. */
  public static List<Release> all() {
    try {
      return Files.readAllLines(Path.of("../release/releases.txt")).stream()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .map(words -> new Release(words[0], words[1]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Release latest() {
    List<Release> all = all();
    return all.get(all.size() - 1);
  }

  public static Release of(String version) {
    return all().stream().filter(one -> one.version.equals(version)).findFirst().orElseThrow();
  }

  /** The release's source tree, which need not be built. */
  public Path home() {
    Path home = Engines.assume().resolve("garrison-" + commit);
    assertTrue(Files.isDirectory(home), "there is no " + home + "; run .ci/engines again");
    return home;
  }
}
