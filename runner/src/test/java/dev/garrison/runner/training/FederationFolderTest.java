package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FederationFolderTest {
  @TempDir private Path dir;

  private String mode() throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(dir));
  }

  @Test
  void onlyTheOwnerMayEnter() throws IOException {
    Files.setAttribute(dir, "unix:mode", 0755);
    RunFolder.makePrivate(dir);
    assertEquals("rwx------", mode());
  }

  @Test
  void aFolderForAllUsersIsRefusedAndStaysAsItIs() throws IOException {
    Files.setAttribute(dir, "unix:mode", 01777);
    assertThrows(UserException.class, () -> RunFolder.makePrivate(dir));
    assertEquals("rwxrwxrwx", mode());
  }
}
