package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that get the rule anchored by default. */
class AnchoredRunsTest {
  private static final String RUN =
      "--dataset blobs,features:4 --model logistic --nb-workers 9 --f 2 --no-progress ";
  private static final String DELTAS = "--local-steps 3 --local-learning-rate 0.1 ";

  @TempDir private Path folder;

  private Outcome train(String name, String options) {
    Outcome outcome =
        Runs.run(
            RunFiles.words(RUN + options, "--checkpoint-dir", folder.resolve(name).toString()));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DELTAS + "--participation 6 --round-f 2",
        DELTAS + "--codec rand-k,ratio:0.5",
        DELTAS + "--codec top-k,ratio:0.5",
        DELTAS + "--codec bfloat16 --nb-real-byz-workers 2 --attack nan",
        "--privacy rate:0.2,noise:1"
      })
  void aResumedRunHasTheSameBits(String run) throws IOException {
    // The chosen rate would fall to zero at the end of each part
    String options = run + " --lr fixed,initial-rate:0.5";
    Outcome outcome = train("whole", options + " --until-step 9");
    assertTrue(outcome.out().contains("chosen: --aggregator anchored"), outcome.out());
    train("parts", options + " --until-step 4");
    train("parts", options + " --until-step 9");
    Map<String, float[]> whole = RunFiles.vectors(folder.resolve("whole"));
    Map<String, float[]> resumed = RunFiles.vectors(folder.resolve("parts"));
    assertEquals(whole.keySet(), resumed.keySet());
    whole.forEach((name, values) -> assertArrayEquals(values, resumed.get(name), name));
    assertTrue(whole.containsKey("defence/aggregator/worker0"), whole.keySet().toString());
  }

  @Test
  void aStoredRunKeepsItsChain() {
    train("run", DELTAS + "--aggregator caf --lr 1 --max-step 2");
    Outcome resumed = train("run", DELTAS + "--max-step 2");
    assertFalse(resumed.out().contains("anchored"), resumed.out());
    assertEquals(4, resumed.result("step"));
  }

  @Test
  void theLiarsAreNamed() {
    Outcome outcome =
        train("run", DELTAS + "--max-step 40 --nb-real-byz-workers 2 --attack reverse");
    assertTrue(outcome.out().contains("suspects: Workers 3, 6 are opposed"), outcome.out());
  }
}
