package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a page of the manual has its reader do.
 *
 * @param sources the Java files to save, by name
 * @param session the commands, each after a dollar sign, with the output that the page shows
 */
record PageCommands(Map<String, String> sources, String session) {
  private static final Pattern SOURCE =
      Pattern.compile("(?ms)^`([^`\\n]+\\.java)`:\\n\\n```java\\n(.*?)^```$");
  private static final String CONSOLE = "(?ms)(?<!-->\\n)^```console\\n(.*?)^```$";
  private static final String ACCURACY = "top1-X-acc=([\\d.]+)";

  static PageCommands read(Path file) throws IOException {
    String page = Files.readString(file);
    return new PageCommands(
        SOURCE
            .matcher(page)
            .results()
            .collect(Collectors.toMap(one -> one.group(1), one -> one.group(2))),
        String.join("", Desk.all(CONSOLE, page)));
  }

  /**
   * Runs the commands with today's programs, and compares their output with the page's.
   *
   * @param home what {@code GARRISON_HOME} names
   * @param differs tells the commands that are expected not to do what the page shows
   */
  void run(Path folder, Path home, Predicate<String> differs) throws Exception {
    provideFiles(folder);
    for (String exchange : Splitter.onPattern("(?m)^\\$ ").omitEmptyStrings().split(session)) {
      String[] parts = exchange.split("\n", 2);
      ProcessBuilder shell = new Desk(folder).shell(parts[0]);
      shell.environment().put("GARRISON_HOME", home.toString());
      Outcome outcome = Outcome.of(shell);
      if (differs.test(parts[0])) {
        assertThrows(AssertionError.class, () -> check(parts[0], parts[1], outcome), parts[0]);
      } else {
        check(parts[0], parts[1], outcome);
      }
    }
  }

  private void provideFiles(Path folder) throws IOException {
    if (session.matches("(?s).*(mnist|spambase).*")) {
      Path data = Path.of(System.getenv().getOrDefault("GARRISON_DATA_DIR", "none"));
      assumeTrue(
          Files.exists(data.resolve("mnist")) && Files.exists(data.resolve("spambase")),
          "GARRISON_DATA_DIR lacks mnist or spambase");
      Files.copy(data.resolve("spambase/spambase.data"), folder.resolve("spambase.data"));
    }
    assumeTrue(
        !session.contains("/heart/processed")
            || Files.exists(
                Path.of(System.getenv().getOrDefault("GARRISON_DATA_DIR", "none"), "heart")),
        "GARRISON_DATA_DIR lacks heart");
    if (session.startsWith("$ bin/")) {
      Files.createSymbolicLink(folder.resolve("bin"), Desk.ROOT.resolve("bin"));
    }
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = folder.resolve(source.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, source.getValue());
    }
  }

  private static void check(String command, String shown, Outcome outcome) {
    assertEquals(
        shown.contains("diverged") ? 3 : 0, outcome.status(), command + "\n" + outcome.err());
    if (command.startsWith("garrison ")) {
      assertFalse(outcome.err().matches("(?s).*(WARNING: |I0000).*"), outcome.err());
    }
    if (outcome.out().startsWith("chosen: --")) {
      assertFalse(outcome.out().contains("does not beat the"), command + "\n" + outcome.out());
    }
    if (!shown.isEmpty()) {
      assertShown(shown, outcome.out());
    }
  }

  /** Three dots stand for any lines, or any part of one. */
  private static void assertShown(String shown, String printed) {
    String pattern =
        shown
            .replaceAll(ACCURACY, "top1-X-acc=…")
            .lines()
            .map(
                line ->
                    line.equals("…")
                        ? "(?:.*\\n)*?"
                        : Splitter.on('…')
                            .splitToStream(line)
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*", "", "\\n")))
            .collect(Collectors.joining());
    assertTrue(printed.matches(pattern), "printed:\n" + printed + "shown:\n" + shown);
    for (String text : Desk.all(ACCURACY, shown)) {
      double promised = Double.parseDouble(text);
      // Another processor rounds otherwise, which matters more the worse a run does
      assertEquals(
          promised,
          Double.parseDouble(Desk.all(ACCURACY, printed).get(0)),
          0.01 + (1 - promised) / 4,
          printed);
    }
  }
}
