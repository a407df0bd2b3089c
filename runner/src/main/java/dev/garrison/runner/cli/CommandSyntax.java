package dev.garrison.runner.cli;

import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.Terminal;
import java.io.IOException;
import java.util.List;

/** A command's options, its operands and its help. It reads the command's words. */
public final class CommandSyntax extends OptionSet {
  /**
   * What a command does unless it is asked for help.
   *
   * @param <E> what it throws and leaves to its caller
   */
  @FunctionalInterface
  public interface Body<E extends Exception> {
    /** Returns the exit status. */
    int run(Arguments given) throws E, IOException;
  }

  private final String usage;
  private final String header;
  private final String footer;
  private final List<String> operands;

  /**
   * Starts with {@code --help}.
   *
   * @param usage the program with what it takes at least
   * @param header what it does
   * @param footer what else to know, exit statuses for example
   * @param operands the names of the words that stand for themselves; a last one that ends in "..."
   *     stands for any number
   */
  public CommandSyntax(String usage, String header, String footer, String... operands) {
    this.usage = usage;
    this.header = header;
    this.footer = footer;
    this.operands = List.of(operands);
    with(HELP);
  }

  /** Reads a command line, without checking its values. */
  public Arguments parse(String... words) {
    return operands.isEmpty()
        ? Arguments.parse(options(), words)
        : Arguments.parse(options(), operands, words);
  }

  /** The text of {@code --help}, for a terminal of at least 40 columns. */
  public String help(int width) {
    return HelpText.of(width, usage, header, options(), footer);
  }

  /** Reads a command line, and runs the command as {@link Program#run} does. */
  public <E extends Exception> int run(String[] words, Body<E> body) throws E {
    return Program.<E>run(() -> helpOr(parse(words), body));
  }

  /** Prints the help if it is asked for, and otherwise runs the body. Returns the exit status. */
  public <E extends Exception> int helpOr(Arguments given, Body<E> body) throws E, IOException {
    if (HELP.isGiven(given)) {
      System.out.print(help(Terminal.pageWidth()));
      return 0;
    }
    return body.run(given);
  }
}
