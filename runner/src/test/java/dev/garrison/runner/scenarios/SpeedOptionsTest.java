package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.gson.JsonObject;
import dev.garrison.experiments.OneDnn;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.testing.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpeedOptionsTest {
  private static final String BLOBS = "--dataset blobs --model jvm-logistic --nb-workers 3 --f 1 ";

  @TempDir private Path folder;

  private Outcome train(String options, String dir) {
    List<String> args =
        new ArrayList<>(
            Splitter.on(' ')
                .splitToList(options + " --evaluation-delta -1 --no-progress --checkpoint-dir"));
    args.add(dir.equals("-") ? dir : folder.resolve(dir).toString());
    Outcome outcome = Runs.run(args);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private JsonObject identity(String dir) {
    return SavedRun.read(folder.resolve(dir)).identity().json();
  }

  @Test
  @Tag("gate")
  void aLongRunFlushesAndAResumedOneKeepsItsChoice() {
    for (int steps : List.of(2, 501)) {
      train(BLOBS + "--max-step " + steps, "run" + steps);
      train(BLOBS + "--until-step 502", "run" + steps);
      assertEquals(steps > 500, identity("run" + steps).has("flush-momentum"));
    }
  }

  @Test
  void aFlushedValueHasNoSign() {
    String signs =
        "--dataset blobs --model mlp --batch-size 1 --nb-workers 1 --aggregator average --codec sign --lr 0.01 --max-step 20 --worker-momentum 1e-20";
    assertNotEquals(
        train(signs, "-").result("loss"), train(signs + " --flush-momentum", "-").result("loss"));
  }

  @Test
  void flushingWithoutAMomentumIsSaidToBeIgnored() {
    String said = train(BLOBS + "--aggregator median --max-step 1 --flush-momentum", "-").err();
    assertTrue(said.contains("--flush-momentum is ignored"), said);
  }

  @Test
  @Tag("long")
  void cnnetGetsLargeTilesAndResumesWithThem() {
    assumeTrue(OneDnn.byDefault() == OneDnn.ALWAYS, "oneDNN is turned off");
    for (int run = 0; run < 2; run++) {
      train(
          "--dataset digits --model cnnet --batch-size 4 --nb-workers 3 --f 1 --max-step 1", "run");
      assertEquals("large-tiles", identity("run").get("onednn").getAsString());
    }
  }
}
