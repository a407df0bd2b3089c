package dev.garrison.cluster.tls;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.testing.Syncs;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFolderTest {
  private static final byte[] SECRET = {1, 2, 3};

  @TempDir private Path parent;
  private PrivateFolder folder;

  @BeforeEach
  void write() throws IOException {
    folder = new PrivateFolder(parent.resolve("secrets"));
    try (Closeable lock = folder.exclusive()) {
      folder.write("key", SECRET);
    }
    assertArrayEquals(SECRET, folder.read("key").orElseThrow());
  }

  @Test
  void aWriteSyncsTheFileAndEveryFolderThatGainedAName() throws Throwable {
    PrivateFolder fresh = new PrivateFolder(parent.resolve("a/b"));
    assertEquals(
        List.of("", "a", "a/b/new-N", "a/b"),
        Syncs.under(
            parent,
            () -> {
              fresh.create();
              fresh.writeText("members.json", "{}");
            }));
  }

  @Test
  void whatIsAnotherUsersIsRefused() throws IOException {
    // Whose it is cannot be changed here, but who asks can
    PrivateFolder others = new PrivateFolder(folder.path(), folder.owner() + 1);
    String message =
        folder.path()
            + ": belongs to "
            + Files.getOwner(folder.path())
            + ", who may know it; make your own by deploying, or copy it as yourself";
    assertEquals(message, assertThrows(UserException.class, () -> others.read("key")).getMessage());
    assertEquals(message, assertThrows(UserException.class, others::exclusive).getMessage());
  }

  @Test
  void aFileInAFolderThatOthersCanWriteToIsRefused() throws IOException {
    Files.setPosixFilePermissions(folder.path(), PosixFilePermissions.fromString("rwxrwx---"));
    assertEquals(
        folder.path()
            + ": others than its owner have access (rwxrwx---); if nobody used it, chmod go= "
            + folder.path(),
        assertThrows(UserException.class, () -> folder.read("key")).getMessage());
  }

  @Test
  void aFolderThatMayHaveNoModesGetsAnotherRemedy() throws IOException {
    Files.setPosixFilePermissions(folder.path(), PosixFilePermissions.fromString("rwxrwxrwx"));
    String message = assertThrows(UserException.class, folder::create).getMessage();
    assertTrue(message.endsWith("use a Linux folder"), message);
  }
}
