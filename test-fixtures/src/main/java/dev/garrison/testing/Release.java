package dev.garrison.testing;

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
 * A release, as {@code .ci/engines} builds it; a test is skipped without it. It gives the results
 * that depend on the processor, and writes the formats that hold private keys and expire.
 */
public record Release(String commit, String version) {
  /** The {@code @MethodSource} of a test for each release. */
  public static final String EACH = "dev.garrison.testing.Release#all";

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

  public static Release of(String version) {
    return all().stream().filter(one -> one.version.equals(version)).findFirst().orElseThrow();
  }

  /** The release's built source tree. */
  public Path home() {
    return Engines.installed("garrison-" + commit);
  }

  /** The release's program of the same name as this class. */
  public ProcessBuilder program(Class<?> main, String... words) {
    ProcessBuilder builder = OwnJvm.brief(main, words);
    List<String> command = builder.command();
    command.set(
        command.indexOf("-cp") + 1,
        home().resolve(LIBRARIES) + "/*:" + home().resolve("tools/target/lib") + "/*");
    return builder;
  }

  /** Loads the release's classes, and none of this build's. */
  public URLClassLoader classes() throws IOException {
    List<URL> urls = new ArrayList<>();
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(home().resolve(LIBRARIES))) {
      for (Path jar : jars) {
        urls.add(jar.toUri().toURL());
      }
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
