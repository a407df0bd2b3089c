package dev.garrison.runner.process;

import dev.garrison.core.process.GarbageCollection;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command that starts another JVM like this one. */
public final class ChildJvm {
  /** Options that only one process can use, or that describe this process's terminal. */
  private static final List<String> NOT_INHERITED =
      List.of(
          "-agentlib:jdwp",
          "-Xrunjdwp",
          "-Dcom.sun.management.jmxremote",
          DeployedRunner.OPTION,
          "-Dgarrison.terminal=",
          "-Dgarrison.stderr=");

  private ChildJvm() {}

  /**
   * A command with the same Java, JVM options and class path.
   *
   * @param options additional JVM options
   * @param main the program's main class
   * @param words the program's command line
   */
  public static List<String> command(List<String> options, Class<?> main, List<String> words) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> NOT_INHERITED.stream().noneMatch(option::startsWith))
        .forEach(command::add);
    command.add(GarbageCollection.OWN_JVM);
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(words);
    return command;
  }
}
