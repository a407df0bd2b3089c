package dev.garrison.release;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Selects some commands of a page with those that they need, and shortens them. */
final class CommandSelection {
  /** Matches what a command writes and a later one has to name: a folder, or a sweep's grid. */
  private static final String OUTPUT = "(?:--[a-z]+-dir|garrison sweep(?! query)) (\\S+)";

  /** Programs of which later programs read only the {@link #OUTPUT}. */
  private static final Pattern SELF_CONTAINED =
      Pattern.compile(
          "(bin/)?garrison (train|redteam|advise|deploy|replay|plot|privacy|sweep) (?!.*--sites ).*"
              + "|(for .*; do )?garrison (predict|site report|site log) .*");

  /** Output of which only the numbers depend on the number of steps. */
  private static final Pattern RESULT_ONLY = Pattern.compile("(…\\n|result: .*\\n)*");

  /** Matches lengths of 10 steps or more. */
  private static final Pattern LENGTH = Pattern.compile("--max-step \\d\\d+");

  private static final String SHORT_LENGTH = "--max-step 10";

  private CommandSelection() {}

  /**
   * The wanted commands of a page and the others that they may need, in the page's order.
   *
   * @param mayShorten tells the commands that take fewer steps if no selected command needs them
   */
  static List<ConsoleCommand> select(
      List<ConsoleCommand> page,
      Predicate<ConsoleCommand> wanted,
      Predicate<ConsoleCommand> mayShorten) {
    Deque<ConsoleCommand> selected = new ArrayDeque<>();
    for (int k = page.size() - 1; k >= 0; k--) {
      ConsoleCommand command = page.get(k);
      boolean isNeeded = selected.stream().anyMatch(later -> mayNeed(later, command));
      // A server or site in the background is tried only by the command that connects to it
      if (isNeeded || followsWantedBackground(page, k, wanted)) {
        selected.addFirst(command);
      } else if (wanted.test(command)) {
        boolean shortens = isSelfContained(command) && mayShorten.test(command);
        selected.addFirst(shortens ? shortened(command) : command);
      }
    }
    return List.copyOf(selected);
  }

  private static boolean mayNeed(ConsoleCommand later, ConsoleCommand earlier) {
    if (isShellCheck(earlier)) {
      return false;
    }
    return !isSelfContained(earlier)
        || isShellCheck(later)
        || Desk.all(OUTPUT, earlier.line()).stream().anyMatch(later.line()::contains);
  }

  private static boolean isSelfContained(ConsoleCommand command) {
    return SELF_CONTAINED.matcher(command.line()).matches();
  }

  /** Whether a tool like head or awk shows something. It may read any file, and writes none. */
  private static boolean isShellCheck(ConsoleCommand command) {
    return !command.shown().isEmpty() && !command.line().matches(".*\\b(garrison|java) .*");
  }

  /** Whether a wanted command is among the background commands directly before the index. */
  private static boolean followsWantedBackground(
      List<ConsoleCommand> page, int index, Predicate<ConsoleCommand> wanted) {
    for (int k = index - 1; k >= 0 && page.get(k).runsInBackground(); k--) {
      if (wanted.test(page.get(k))) {
        return true;
      }
    }
    return false;
  }

  /** Takes ten steps, unless the status or the words of the output may depend on the length. */
  private static ConsoleCommand shortened(ConsoleCommand command) {
    String line = LENGTH.matcher(command.line()).replaceAll(SHORT_LENGTH);
    boolean needsLength =
        line.contains("--require ") || !RESULT_ONLY.matcher(command.shown()).matches();
    if (needsLength || line.equals(command.line())) {
      return command;
    }
    // Raise the time limit of advise, which a busy machine would otherwise reach
    if (line.startsWith("garrison advise ") && !line.contains("--budget")) {
      line += " --budget 30m";
    }
    return new ConsoleCommand(line, command.shown().replaceAll("=[\\d.]+", "=…"), true);
  }
}
