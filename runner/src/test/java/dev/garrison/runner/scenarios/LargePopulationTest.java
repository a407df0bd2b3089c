package dev.garrison.runner.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.garrison.runner.Main;
import dev.garrison.testing.OwnJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run needs memory for the workers of a round, and not for all that it draws them from. */
@Tag("process")
@Tag("gate")
class LargePopulationTest {
  @TempDir private Path folder;

  /** A row takes 300 kB, so those of all workers would take 600 MB. */
  private String train(String options) throws IOException, InterruptedException {
    String command =
        "--dataset blobs --model mlp,hidden:1000 --batch-size 1 --nb-workers 2000 --participation 20"
            + " --f 200 --round-f 5 --lr 0.1 %s --checkpoint-dir %s".formatted(options, folder);
    Process run =
        OwnJvm.with(List.of(OwnJvm.BRIEF, "-Xmx160m"), Main.class, command.split(" "))
            .redirectErrorStream(true)
            .start();
    String printed = new String(run.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, run.waitFor(), printed);
    return printed;
  }

  /** The rows of the workers that take part at some step would not fit either. */
  @Test
  void thousandsOfWorkersTrainInASmallHeap() throws IOException, InterruptedException {
    String printed =
        train(
            "--attack little --nb-real-byz-workers 200 --pre-aggregators clipping,threshold:1 nnm"
                + " --aggregator multi-krum --max-step 50");
    assertFalse(printed.contains("fit into memory"), printed);
  }

  @Test
  @Tag("long")
  void aHistoryCountsOnlyTheWorkersThatCanTakePart() throws IOException, InterruptedException {
    String printed = train("--aggregator anchored,clamp:false --max-step 2");
    assertFalse(printed.contains("fit into memory"), printed);
  }
}
