package dev.garrison.tools.signsgd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.runner.process.FolderLock;
import dev.garrison.testing.OwnJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunLockTest {
  @TempDir private Path results;

  /** Another process: holds the lock of the folder it is told until its input ends. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] words) throws IOException {
      StudyRun.lock(Path.of(words[0]));
      System.out.println("held");
      System.in.read();
    }
  }

  private String refused(Path folder) {
    return assertThrows(UserException.class, () -> StudyRun.lock(folder)).getMessage();
  }

  @Test
  @Tag("process")
  void anotherProcessKeepsItUntilItIsGone() throws Exception {
    Path folder = results.resolve("run");
    Process holder =
        OwnJvm.brief(Holder.class, folder.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader out = holder.inputReader(StandardCharsets.UTF_8)) {
      assertEquals("held", out.readLine());
      assertEquals(
          folder
              + ": this run is being made by another process; wait for it, or give --results"
              + " another folder",
          refused(folder));
    } finally {
      holder.destroyForcibly().waitFor();
    }
    StudyRun.lock(folder).close();
  }

  @Test
  void isHeldOnceInAProcessAndForOneRunAlone() throws IOException {
    try (FolderLock lock = StudyRun.lock(results.resolve("a"));
        FolderLock other = StudyRun.lock(results.resolve("b"))) {
      assertTrue(refused(results.resolve("a")).contains("by another process"));
    }
    StudyRun.lock(results.resolve("a")).close();
  }
}
