package dev.garrison.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the commands so far have used. A command is covered if they have used all its terms: its
 * program's options, plugin names, argument keys and shown lines, and the contents of its Java
 * files and examples. Numbers and file names are no terms. Not thread-safe.
 */
final class CommandCoverage {
  private static final Pattern PROGRAM =
      Pattern.compile("\\bgarrison (site \\w+|sweep query|\\w+)|^java(?= )");
  private static final String NUMBER = "(?<![\\w.])\\d+(\\.\\d+)?(e-?\\d+)?";

  /** Matches a redirection, an ampersand or the end of a loop. */
  private static final String SHELL_ENDING = "( > | &|; done).*";

  /** Matches an option, and the name of a plugin or a key. */
  private static final String NAME = "-{0,2}[a-zA-Z][\\w-]*|org\\.example\\.\\w+";

  /** Matches the options whose values the reader may name freely. */
  private static final String FREE_NAMES = "--(\\w+-dir|home|federation|plugins|label|keep|out|to)";

  private final Set<String> terms = new HashSet<>();

  /**
   * Adds the terms of a page, and returns the commands that were not covered.
   *
   * @param tree the source tree that has the page's examples
   */
  List<ConsoleCommand> add(PageCommands page, Path tree) throws IOException {
    List<ConsoleCommand> uncovered = new ArrayList<>();
    List<String> pending = new ArrayList<>();
    for (ConsoleCommand command : page.commands()) {
      pending.addAll(inputs(command.line(), page.sources(), tree));
      Matcher program = PROGRAM.matcher(command.line());
      if (program.find()) {
        String arguments = command.line().substring(program.end()).replaceFirst(SHELL_ENDING, "");
        for (String name : names(arguments)) {
          pending.add(program.group() + " " + name);
        }
        pending.add(program.group());
        pending.addAll(shownLines(program.group(), command));
      } else if (command.shown().isEmpty()) {
        // The inputs of cp or javac count for the next program, which tries them
        continue;
      } else {
        pending.addAll(shownLines("shell", command));
      }
      if (terms.addAll(pending)) {
        uncovered.add(command);
      }
      pending.clear();
    }
    return uncovered;
  }

  /** The options, and each plugin name and key after its option: "--attack random std". */
  private static List<String> names(String arguments) {
    List<String> names = new ArrayList<>();
    String option = "";
    for (String word : Splitter.onPattern("[ =\"']").omitEmptyStrings().split(arguments)) {
      if (word.startsWith("-") && word.matches(NAME)) {
        option = word;
        names.add(option);
      } else if (!option.matches(FREE_NAMES)) {
        List<String> parts = Splitter.on(',').splitToList(word);
        String plugin = parts.get(0);
        if (plugin.matches(NAME)) {
          names.add(option + " " + plugin);
        }
        for (String part : parts.subList(1, parts.size())) {
          names.add(option + " " + plugin.replaceFirst(":.*", "") + " " + keyAndName(part));
        }
        if (plugin.matches("[a-z-]+:.*")) {
          names.add(option + " " + keyAndName(plugin));
        }
      }
    }
    return names;
  }

  /** Keeps the value of "graph:ring", and drops that of "std:10" and "file:a.csv". */
  private static String keyAndName(String argument) {
    return argument.matches(".*:[a-z-]+") ? argument : argument.replaceFirst(":.*", "");
  }

  private static List<String> shownLines(String program, ConsoleCommand command) {
    return command
        .shown()
        .lines()
        .filter(line -> !line.equals("…"))
        .map(line -> program + " shows " + line.replaceAll(NUMBER, "N"))
        .toList();
  }

  /** The contents of the Java files and examples that a line names. */
  private static List<String> inputs(String line, Map<String, String> sources, Path tree)
      throws IOException {
    List<String> contents = new ArrayList<>();
    for (Map.Entry<String, String> source : sources.entrySet()) {
      String wildcard = source.getKey().replaceFirst("[^/]*$", "*.java");
      if (line.contains(source.getKey()) || line.contains(wildcard)) {
        contents.add(source.getValue());
      }
    }
    for (String example : Desk.all("(examples/[\\w./-]*)", line)) {
      // A name with braces or a star matches up to its folder, whose files all count
      try (Stream<Path> files = Files.walk(tree.resolve(example))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          contents.add(Files.readString(file, ISO_8859_1));
        }
      }
    }
    return contents;
  }
}
