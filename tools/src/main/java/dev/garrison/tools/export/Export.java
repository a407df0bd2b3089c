package dev.garrison.tools.export;

import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.training.RunExport;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.cli.Options;

/** {@code garrison export}. Exit status 0, 1 if the machine failed, 2 for a user error. */
public final class Export {
  static {
    ConsoleLog.select();
  }

  private static final String TRUSTED = "trusted";
  private static final String HEADER =
      "Writes the model in a run's folder as a SavedModel to the new folder DIR, as garrison train --export-dir does. It needs neither the training data nor plugins.\n\nOptions:";

  private Export() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) {
    Terminal.writeToItDirectly();
    System.exit(run(words));
  }

  /** Runs the program without ending the process; returns the exit status. */
  static int run(String... words) {
    return Program.<RuntimeException>run(
        () -> {
          Arguments given = Arguments.parse(options(), List.of("RUN", "DIR"), words);
          if (given.has("help")) {
            String usage = "garrison export RUN DIR [options]";
            System.out.print(HelpText.of(Terminal.pageWidth(), usage, HEADER, options(), ""));
            return 0;
          }
          Path run = UserPath.parse(given.operand(0, "RUN", "name the folder of a run"));
          Path dir = UserPath.parse(given.operand(1, "DIR", "name a new folder for the model"));
          RunExport.write(run, dir, given.has(TRUSTED));
          System.out.println("wrote " + dir);
          return 0;
        });
  }

  private static Options options() {
    OptionSet all = OptionSet.withHelp();
    all.flag(TRUSTED, "allow a model that may do more than compute, such as use files");
    return all.options();
  }
}
