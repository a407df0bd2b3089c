package dev.garrison.compare.folders;

import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;

/** Finds the run that a command line names. */
public final class RunFolders {
  private RunFolders() {}

  /**
   * The folder that the first operand names.
   *
   * @throws UserException if it has no run that this release can read
   */
  public static Path named(Arguments arguments) {
    Path dir = UserPath.parse(arguments.operand(0, "DIR", "name the folder of a run"));
    SavedRun.read(dir);
    return dir;
  }
}
