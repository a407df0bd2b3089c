package dev.garrison.benchmarks;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.Terminal;
import java.io.IOException;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * What the command lines of {@code bin/benchmark} have in common. Exit status 0, 1 if the machine
 * failed, 2 for a mistake of the user's.
 *
 * @param usage the first line of the help
 * @param header what is measured
 * @param options all but help
 * @param work does what a command line asks for
 */
record BenchmarkProgram(String usage, String header, Options options, Work work) {

  /** Measures and prints. */
  interface Work {
    /**
     * @throws UserException before it takes long, if the command line is wrong
     */
    void run(Arguments arguments) throws IOException;
  }

  /** The whole program but for the end of the process; returns the exit status. */
  int run(String... words) {
    OptionSet.withHelp().options().getOptions().forEach(options::addOption);
    Terminal.writeToItDirectly();
    return Program.run(
        () -> {
          Arguments arguments = Arguments.parse(options, words);
          if (arguments.has("help")) {
            System.out.print(
                HelpText.of(Terminal.pageWidth(), usage, header + "\n\nOptions:", options, ""));
          } else {
            work.run(arguments);
          }
          return 0;
        });
  }

  /** An option with a value. */
  static Option one(String name, String value, String text) {
    return Option.builder().longOpt(name).hasArg().argName(value).desc(text).get();
  }

  /** An option without one. */
  static Option flag(String name, String text) {
    return Option.builder().longOpt(name).desc(text).get();
  }
}
