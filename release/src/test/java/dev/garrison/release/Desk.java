package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A user's working folder, with the environment that the manual asks for. */
record Desk(Path folder) {
  static final Path ROOT =
      Path.of(System.getProperty("garrison.root")).toAbsolutePath().normalize();

  /** A desk that looks like Garrison's own folder, for commands like {@code bin/runner}. */
  static Desk in(Path folder) throws IOException {
    for (String name : List.of("bin", "runner", "examples", "README.md", "LICENSE")) {
      Files.createSymbolicLink(folder.resolve(name), ROOT.resolve(name));
    }
    return new Desk(folder);
  }

  /** The README and all pages, relative to the root. */
  static List<String> pages() throws IOException {
    return pages(ROOT);
  }

  static List<String> pages(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve("docs"), FileVisitOption.FOLLOW_LINKS)) {
      return Stream.concat(
              Stream.of("README.md"),
              files
                  .map(file -> root.relativize(file).toString())
                  .filter(name -> name.endsWith(".md"))
                  .sorted())
          .toList();
    }
  }

  static String read(String page) throws IOException {
    return Files.readString(ROOT.resolve(page));
  }

  /** The first group of every match. */
  static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }

  ProcessBuilder shell(String command) {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", command).directory(folder.toFile());
    String java = System.getProperty("java.home");
    builder.environment().put("JAVA_HOME", java);
    builder
        .environment()
        .merge("PATH", java + "/bin:" + ROOT.resolve("bin"), (old, bin) -> bin + ":" + old);
    builder.environment().put("GARRISON_HOME", ROOT.toString());
    builder.environment().put("XDG_CONFIG_HOME", folder.resolve(".config").toString());
    return builder;
  }

  Outcome run(int status, String command) throws IOException, InterruptedException {
    Outcome outcome = Outcome.of(shell(command));
    assertEquals(status, outcome.status(), command + "\n" + outcome.err());
    return outcome;
  }
}
