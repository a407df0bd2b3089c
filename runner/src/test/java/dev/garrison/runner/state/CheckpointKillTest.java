package dev.garrison.runner.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.OwnJvm;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("long")
class CheckpointKillTest {
  private static final long SEED = 20260103;

  @TempDir private Path folder;

  @Test
  void losesNothingThatWasSavedWhenItIsKilled() throws Exception {
    CheckpointStore store = new CheckpointStore(folder, 2, 1);
    Random random = new Random(SEED);
    long before = 0;
    for (int round = 0; round < 3; round++) {
      long reported = saveAndKill(5 + random.nextInt(20), random.nextInt(3_000_000));
      String where = "round " + round + ", seed " + SEED;
      try (Checkpoint latest = store.latest().orElseThrow()) {
        assertTrue(reported > before, where);
        assertTrue(latest.step() >= reported, where + ": " + latest.step() + " < " + reported);
        Checkpoints.check(latest.step(), latest);
        before = latest.step();
      }
    }
  }

  /** The last step that the program said it had saved when it was killed. */
  private long saveAndKill(int saves, long moreNanos) throws Exception {
    Process process =
        OwnJvm.of(CheckpointSaver.class, folder.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (BufferedReader output = process.inputReader(UTF_8)) {
      long reported = 0;
      for (int i = 0; i < saves; i++) {
        reported = Long.parseLong(output.readLine());
      }
      // Some way into the next save.
      long until = System.nanoTime() + moreNanos;
      while (System.nanoTime() < until) {
        Thread.onSpinWait();
      }
      process.destroyForcibly();
      assertEquals(137, process.waitFor());
      return reported;
    }
  }
}
