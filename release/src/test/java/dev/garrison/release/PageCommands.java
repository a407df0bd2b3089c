package dev.garrison.release;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a page of the manual has its reader do.
 *
 * @param sources the Java files to save, by name
 * @param commands those of its {@code console} blocks
 */
record PageCommands(Map<String, String> sources, List<ConsoleCommand> commands) {
  private static final Pattern SOURCE =
      Pattern.compile("(?ms)^`([^`\\n]+\\.java)`:\\n\\n```java\\n(.*?)^```$");
  private static final String CONSOLE = "(?ms)(?<!-->\\n)^```console\\n(.*?)^```$";

  /** Held by a page that names a port, since other pages name the same. */
  private static final Object PORTS = new Object();

  static PageCommands read(Path file) throws IOException {
    String page = Files.readString(file);
    return new PageCommands(
        SOURCE
            .matcher(page)
            .results()
            .collect(Collectors.toMap(one -> one.group(1), one -> one.group(2))),
        ConsoleCommand.parseAll(String.join("", Desk.all(CONSOLE, page))));
  }

  /** All that the reader types, with one command on each line. */
  String script() {
    return commands.stream().map(ConsoleCommand::line).collect(Collectors.joining("\n"));
  }

  /**
   * Runs the commands with today's programs, and compares their output with the page's.
   *
   * @param environment changes the shell of each command
   */
  void run(Path folder, Consumer<ProcessBuilder> environment) throws Exception {
    run(folder, environment, ConsoleCommand::check);
  }

  /** Does the same with another check of each command's outcome. */
  void run(
      Path folder, Consumer<ProcessBuilder> environment, BiConsumer<ConsoleCommand, Outcome> check)
      throws Exception {
    provideFiles(folder);
    if (script().contains("127.0.0.1:")) {
      synchronized (PORTS) {
        runCommands(folder, environment, check);
      }
    } else {
      runCommands(folder, environment, check);
    }
  }

  private void runCommands(
      Path folder, Consumer<ProcessBuilder> environment, BiConsumer<ConsoleCommand, Outcome> check)
      throws Exception {
    List<Process> background = new ArrayList<>();
    try {
      for (ConsoleCommand command : commands) {
        // Keep the shell of a background command alive, since stop() finds its children through it
        String line = command.line() + (command.runsInBackground() ? "\nwait" : "");
        ProcessBuilder shell = new Desk(folder).shell(line);
        environment.accept(shell);
        if (command.runsInBackground()) {
          background.add(shell.redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start());
        } else {
          check.accept(command, Outcome.of(shell));
        }
      }
    } finally {
      background.forEach(PageCommands::stop);
    }
  }

  /** Ends a shell and what it has started. After a failure, sites would wait for minutes. */
  private static void stop(Process shell) {
    shell.descendants().forEach(ProcessHandle::destroyForcibly);
    shell.destroyForcibly().onExit().join();
  }

  private void provideFiles(Path folder) throws IOException {
    String script = script();
    if (script.matches("(?s).*(mnist|spambase).*")) {
      Path data = Path.of(System.getenv().getOrDefault("GARRISON_DATA_DIR", "none"));
      assumeTrue(
          Files.exists(data.resolve("mnist")) && Files.exists(data.resolve("spambase")),
          "GARRISON_DATA_DIR lacks mnist or spambase");
      Files.copy(data.resolve("spambase/spambase.data"), folder.resolve("spambase.data"));
    }
    assumeTrue(
        !script.contains("/heart/processed")
            || Files.exists(
                Path.of(System.getenv().getOrDefault("GARRISON_DATA_DIR", "none"), "heart")),
        "GARRISON_DATA_DIR lacks heart");
    if (script.lines().anyMatch(line -> line.startsWith("bin/"))) {
      Files.createSymbolicLink(folder.resolve("bin"), Desk.ROOT.resolve("bin"));
    }
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = folder.resolve(source.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, source.getValue());
    }
  }
}
