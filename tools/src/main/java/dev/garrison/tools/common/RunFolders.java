package dev.garrison.tools.common;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.config.ConfigFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the run that a command line names. */
public final class RunFolders {
  private RunFolders() {}

  /**
   * The folder that the first operand names.
   *
   * @throws UserException if it has no run
   */
  public static Path named(Arguments arguments) {
    Path dir = UserPath.parse(arguments.operand(0, "DIR", "name the folder of a run"));
    if (!Files.isRegularFile(dir.resolve("run.json"))) {
      throw new UserException(
          dir + ": has no run.json; name the folder of a run that has begun, not of a sweep");
    }
    return dir;
  }

  /** The options of the run in a folder. */
  public static OptionValues options(Path dir) {
    return ConfigFile.complete(
        OptionValues.none().with(ConfigFile.OPTION, dir.resolve("run.json")));
  }
}
