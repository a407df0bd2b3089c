package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.experiments.tuning.TunedGraph;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.stored.KernelFallbacks;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class KernelFallbackTest {
  private static final String MISTUNED = "--model dev.garrison.cluster.MistunedModel ";
  private static final String SAID = "falling back to the graph as written";
  @TempDir private Path folder;

  @BeforeEach
  void needsTheTuning() {
    assumeTrue(TunedGraph.isAvailable(), "needs Linux on x86-64");
  }

  private String run(String name, String options) {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--dataset blobs --batch-size 8 --aggregator average --nb-workers 3 --lr 0.1 "
                    + options,
                "--checkpoint-dir",
                folder.resolve(name).toString()));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.err();
  }

  private List<StepMetrics> steps(String name) throws IOException {
    List<StepMetrics> all = new ArrayList<>();
    MetricsFile.read(folder.resolve(name).resolve("metrics.csv"), all::add);
    return all;
  }

  @Test
  void aWrongTuningIsSaidRecordedAndAvoidedAlsoAfterAResume() throws IOException {
    assertFalse(run("written", MISTUNED + "--onednn auto --until-step 4").contains(SAID));
    assertFalse(SavedRun.read(folder.resolve("written")).json().has("kernel-fallbacks"));
    assertTrue(run("tuned", MISTUNED + "--onednn always --until-step 2").contains(SAID));
    assertTrue(run("tuned", MISTUNED + "--until-step 4").contains("earlier in this run; " + SAID));
    assertEquals(
        Set.of("gradients of 8 examples"), KernelFallbacks.storedIn(folder.resolve("tuned")));
    // On some processors, auto rounds as oneDNN does
    assertEquals(
        steps("written").get(3).meanHonestLoss(), steps("tuned").get(3).meanHonestLoss(), 1e-5);
  }
}
