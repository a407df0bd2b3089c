package dev.garrison.runner.training;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.HostFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Keeps other users out of a federation's run, whose checkpoints hold each site's momentum. */
final class FederationFolder {
  private static final int STICKY = 01000;

  private FederationFolder() {}

  /**
   * Gives a folder the mode 700. Call it before the run writes anything there.
   *
   * @throws UserException if the folder is another user's, or meant for all users like {@code /tmp}
   */
  static void makePrivate(Path dir) {
    try {
      if (((int) Files.getAttribute(dir, "unix:mode") & STICKY) != 0) {
        throw refused(dir, "is shared by several users");
      }
      Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw refused(dir, "cannot be made private: " + Reason.of(e)).because(e);
    }
  }

  private static UserException refused(Path dir, String problem) {
    return UserException.option(HostFlags.CHECKPOINT_DIR.name(), dir, problem)
        .withRemedy("name a new folder, which the federation's run keeps to itself");
  }
}
