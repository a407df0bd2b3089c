package dev.garrison.core.files;

import static dev.garrison.core.files.ProcessLock.Mode.EXCLUSIVE;
import static dev.garrison.core.files.ProcessLock.Mode.SHARED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.OwnJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessLockTest {
  @TempDir private Path dir;

  static final class Other {
    private Other() {}

    public static void main(String[] words) throws IOException {
      System.exit(attempt(Path.of(words[0]), EXCLUSIVE).isPresent() ? 0 : 7);
    }
  }

  private static Optional<ProcessLock> attempt(Path file, ProcessLock.Mode mode)
      throws IOException {
    return ProcessLock.tryAcquire(file, mode, ProcessLock.Fallback.NONE);
  }

  @Test
  @Tag("process")
  void otherProcessesStayOutUntilTheLastHolderHereCloses() throws Exception {
    Path file = dir.resolve("lock");
    ProcessBuilder other = OwnJvm.brief(Other.class, file.toString());
    ProcessLock first = attempt(file, SHARED).orElseThrow();
    ProcessLock second = attempt(dir.resolve("./lock"), SHARED).orElseThrow();
    assertTrue(attempt(file, EXCLUSIVE).isEmpty());
    first.close();
    first.close();
    assertEquals(7, other.start().waitFor());
    second.close();
    assertEquals(0, other.start().waitFor());
  }

  @Test
  void threadsTakeTurns() throws Exception {
    Path count = Files.createFile(dir.resolve("count"));
    Callable<Void> adding =
        () -> {
          for (int i = 0; i < 50; i++) {
            ProcessLock lock = ProcessLock.acquire(dir.resolve("lock"), EXCLUSIVE);
            try (lock) {
              Files.writeString(count, Files.readString(count) + "x");
            }
          }
          return null;
        };
    FutureTask<Void> other = new FutureTask<>(adding);
    new Thread(other).start();
    adding.call();
    other.get();
    assertEquals(100, Files.size(count));
  }

  @Test
  void aFailedAttemptHoldsNothing() throws IOException {
    Path file = Files.createDirectory(dir.resolve("lock"));
    assertThrows(IOException.class, () -> attempt(file, EXCLUSIVE));
    Files.delete(file);
    attempt(file, EXCLUSIVE).orElseThrow().close();
  }
}
