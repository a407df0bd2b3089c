package dev.garrison.compare.sweep.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class KeptProcessesTest {
  @TempDir private Path folder;

  /** Writes its number into each list, and dies at one that is called {@code fatal}. */
  public static final class Signer {
    private Signer() {}

    public static void main(String[] args) throws IOException {
      Iterator<Path> lists = KeptProcesses.lists(() -> Runtime.getRuntime().halt(0));
      while (lists.hasNext()) {
        Path list = lists.next();
        Files.writeString(list, Long.toString(ProcessHandle.current().pid()));
        System.out.print("half a line");
        if (list.endsWith("fatal")) {
          Runtime.getRuntime().halt(7);
        }
      }
    }
  }

  private long signer(KeptProcesses kept, String name, int status) throws IOException {
    Path list = folder.resolve(name);
    assertEquals(status, kept.starter(list, 2).start().status().join());
    return Long.parseLong(Files.readString(list));
  }

  @Test
  void aProcessServesTheNextBatchAndEndsWithItsOwner() throws IOException {
    ProcessHandle process;
    try (KeptProcesses kept = new KeptProcesses(Signer.class)) {
      long first = signer(kept, "first", 0);
      assertEquals(first, signer(kept, "a second list", 0));
      assertEquals(1, kept.size());
      process = ProcessHandle.of(first).orElseThrow();
    }
    assertFalse(process.isAlive());
  }

  @Test
  void aProcessThatDiesGivesItsStatusAndIsReplaced() throws IOException {
    try (KeptProcesses kept = new KeptProcesses(Signer.class)) {
      assertNotEquals(signer(kept, "fatal", 7), signer(kept, "next", 0));
    }
  }
}
