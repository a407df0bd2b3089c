package dev.garrison.core.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.OwnJvm;
import java.io.BufferedReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TetherTest {
  /** Gives up after a minute, so that a failure leaves nothing behind. */
  private static final String CHILD =
      "trap 'kill $!; echo terminated; exit' TERM; sleep 60 & echo up; wait";

  @Test
  void aChildKeepsItsExitStatus() throws Exception {
    assertEquals(7, Tether.start(new ProcessBuilder("sh", "-c", "exit 7")).waitFor());
  }

  @Test
  @Tag("process")
  @Tag("long")
  void aChildIsTerminatedWhenItsParentIsKilled() throws Exception {
    // Java closes the output of a process that has ended, so cat keeps it open
    List<Process> pipe =
        ProcessBuilder.startPipeline(
            List.of(OwnJvm.brief(Parent.class), new ProcessBuilder("cat")));
    try (BufferedReader lines = pipe.get(1).inputReader(UTF_8)) {
      assertEquals("up", lines.readLine());
      assertEquals("up", lines.readLine());
      pipe.get(0).destroyForcibly();
      assertEquals("terminated", lines.readLine());
    } finally {
      pipe.forEach(Process::destroyForcibly);
    }
  }

  static final class Parent {
    private Parent() {}

    public static void main(String[] words) throws Exception {
      Process child = Tether.start(new ProcessBuilder("sh", "-c", CHILD).inheritIO());
      System.out.println("up");
      child.waitFor();
    }
  }
}
