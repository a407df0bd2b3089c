package dev.garrison.compare.batch;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.core.files.ProcessLock;
import java.io.IOException;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockProbeTest {
  @Test
  void aProcessThatDoesNotSeeTheSweepsLockRefuses(@TempDir Path store) throws IOException {
    Path list = store.resolve("list");
    ProcessLock held = LockProbe.hold(list);
    try (held) {
      // How a JVM sees a lock of its own
      assertThrows(OverlappingFileLockException.class, () -> LockProbe.check(list));
    }
    String message = assertThrows(UserException.class, () -> LockProbe.check(list)).getMessage();
    assertTrue(message.contains("locks do not hold across machines"), message);
  }
}
