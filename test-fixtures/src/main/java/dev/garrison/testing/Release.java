package dev.garrison.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A release, as {@code .ci/engines} provides it; a test is skipped without the engines. The gate
 * has the sources of every release, but only the latest one's programs, so a test that runs an
 * earlier one needs {@code @Tag("long")}.
 */
public record Release(String commit, String version) {
  /** The {@code @MethodSource} of a test for each release. */
  public static final String EACH = "dev.garrison.testing.Release#all";

  /** The {@code @MethodSource} of a test for each release but the latest. */
  public static final String EARLIER = "dev.garrison.testing.Release#earlier";

  private static final String LIBRARIES = "runner/target/garrison/lib";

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

  /** All but the latest, oldest first. */
  public static List<Release> earlier() {
    List<Release> all = all();
    return all.subList(0, all.size() - 1);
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

  /** Fails if the release is not built, since a skipped test would go unnoticed. */
  private Path built() {
    Path home = home();
    assertTrue(
        Files.exists(home.resolve(".built")),
        version + " is not built; run .ci/engines with --all, and tag the test as long");
    return home;
  }

  /** The release's program of the same name as this class. */
  public ProcessBuilder program(Class<?> main, String... words) {
    ProcessBuilder builder = OwnJvm.brief(main, words);
    List<String> command = builder.command();
    command.set(
        command.indexOf("-cp") + 1,
        built().resolve(LIBRARIES) + "/*:" + built().resolve("tools/target/lib") + "/*");
    return builder;
  }

  /** Loads the release's classes, and none of this build's. */
  public URLClassLoader classes() throws IOException {
    List<URL> urls = new ArrayList<>();
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(built().resolve(LIBRARIES))) {
      for (Path jar : jars) {
        urls.add(jar.toUri().toURL());
      }
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
