package dev.garrison.tools.export;

import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.training.RunExport;
import java.nio.file.Path;

/** {@code garrison export}. Exit status 0, 1 if the machine failed, 2 for a user error. */
public final class Export extends ConsoleProgram {
  private static final String HEADER =
      "Writes the model in a run's folder as a SavedModel to the new folder DIR, as garrison train --export-dir does. It needs neither the training data nor plugins.\n\nOptions:";

  private static final CommandSyntax SYNTAX =
      new CommandSyntax("garrison export RUN DIR [options]", HEADER, "", "RUN", "DIR");
  private static final Option<Boolean> TRUSTED =
      SYNTAX.flag("trusted", "allow a model that may do more than compute, such as use files");

  private Export() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) {
    exit(() -> run(words));
  }

  /** Runs the program without ending the process; returns the exit status. */
  static int run(String... words) {
    return SYNTAX.run(
        words,
        given -> {
          Path run = UserPath.parse(given.operand(0, "RUN", "name the folder of a run"));
          Path dir = UserPath.parse(given.operand(1, "DIR", "name a new folder for the model"));
          RunExport.write(run, dir, TRUSTED.isGiven(given));
          System.out.println("wrote " + dir);
          return 0;
        });
  }
}
