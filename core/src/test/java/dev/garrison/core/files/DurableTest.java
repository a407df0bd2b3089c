package dev.garrison.core.files;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Syncs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DurableTest {
  @TempDir private Path dir;

  @Test
  void contentAndEveryChangedFolderAreSynced() throws Throwable {
    assertEquals(
        List.of("a", "", "a/b/.f.tmp", "a/b"),
        Syncs.under(dir, () -> Durable.write(dir.resolve("a/b/f"), new byte[1])));
    assertEquals(
        List.of("a/b/f", "a/b", "", "a"),
        Syncs.under(dir, () -> Durable.publish(dir.resolve("a/b"), dir.resolve("c"))));
    assertEquals(List.of("c"), Syncs.under(dir, () -> Durable.delete(dir.resolve("c/f"))));
  }

  @Test
  void anInterruptedThreadStillWritesAndStaysInterrupted() throws IOException {
    Path file = dir.resolve("f");
    Thread.currentThread().interrupt();
    try {
      Durable.writePrivate(file, new byte[] {'a'});
      try (DurableLog log = new DurableLog(file)) {
        log.append("b");
      }
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals("ab", Files.readString(file));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFileSystemThatCannotSyncFoldersIsToleratedButOtherFailuresAreNot() {
    assertDoesNotThrow(() -> Durable.syncFolder(Path.of("/proc/self")));
    assertThrows(IOException.class, () -> Durable.syncFolder(dir.resolve("absent")));
  }

  @Test
  void anUnsupportedSyncIsToldFromALostWrite() {
    assertTrue(Durable.meansUnsupported(new IOException("Operation not supported")));
    assertFalse(Durable.meansUnsupported(new IOException("Input/output error")));
  }
}
