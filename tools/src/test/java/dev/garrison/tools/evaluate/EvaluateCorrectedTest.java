package dev.garrison.tools.evaluate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvaluateCorrectedTest {
  @Test
  @Tag("gate")
  void aCheckpointIsScoredWithItsBalancingUndone(@TempDir Path folder) throws IOException {
    Path table =
        Files.writeString(
            folder.resolve("t.csv"), "x,y\n" + "0,a\n1,a\n".repeat(90) + "0,b\n1,b\n".repeat(10));
    String dir = folder.resolve("run").toString();
    String options =
        "--model jvm-logistic --nb-workers 3 --f 1 --class-weights balanced-training --max-step 50 --summary-delta -1 --summary-period -1 --dataset csv,file:%s,test-file:%1$s,label:y --checkpoint-dir %s"
            .formatted(table, dir);
    Outcome run = Outcome.of(() -> Main.run(new StopSignal(), options.split(" ", -1)));
    Outcome scored = Outcome.of(() -> Evaluate.run(new StopSignal(), "--model-dir", dir));

    // A balanced model has a loss of log 2, and the shares give 0.325
    assertTrue(run.result("loss") < 0.35, run.out());
    assertTrue(
        scored.out().contains(String.format(Locale.ROOT, "step 50: loss %.4f", run.result("loss"))),
        scored.out());
  }
}
