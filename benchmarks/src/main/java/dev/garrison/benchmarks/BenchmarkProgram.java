package dev.garrison.benchmarks;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.cli.CommandSyntax;
import java.io.IOException;

/**
 * What the command lines of {@code bin/benchmark} have in common. Exit status 0, 1 if the machine
 * failed, 2 for a mistake of the user's.
 *
 * @param syntax its options and its help
 * @param work does what a command line asks for
 */
record BenchmarkProgram(CommandSyntax syntax, Work work) {

  /** Measures and prints. */
  interface Work {
    /**
     * @throws UserException before it takes long, if the command line is wrong
     */
    void run(Arguments arguments) throws IOException;
  }

  /** The whole program but for the end of the process; returns the exit status. */
  int run(String... words) {

    return syntax.run(
        words,
        given -> {
          work.run(given);
          return 0;
        });
  }

  /** Starts the syntax of a benchmark that {@code bin/benchmark} chooses by its first option. */
  static CommandSyntax chosenBy(String option, String usage, String header) {
    CommandSyntax syntax = new CommandSyntax(usage, header + "\n\nOptions:", "");
    syntax.flag(option, "this benchmark");
    return syntax;
  }

  /** Describes this machine, for the first line of a report. */
  static String machine() {
    return "%s, java %s, %d processors"
        .formatted(
            System.getProperty("os.arch"),
            Runtime.version(),
            Runtime.getRuntime().availableProcessors());
  }
}
