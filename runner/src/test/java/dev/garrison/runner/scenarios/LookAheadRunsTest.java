package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class LookAheadRunsTest {
  private static final String BLOBS = "--dataset digits --model jvm-logistic --nb-workers 5 --f 1 ";
  private static final String MOMENTUM =
      BLOBS + "--aggregator median --worker-momentum 0.9 --lr 1 ";
  private static final String AHEAD = MOMENTUM + "--look-ahead always ";

  @TempDir private Path folder;

  private Outcome run(String options, String dir) {
    List<String> args =
        new ArrayList<>(
            Splitter.on(' ')
                .splitToList(options + " --evaluation-delta -1 --no-progress --checkpoint-dir"));
    args.add(dir.equals("-") ? dir : folder.resolve(dir).toString());
    return Runs.run(args);
  }

  private Outcome train(String options, String dir) {
    Outcome outcome = run(options, dir);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private List<Object> checksums(String dir) throws IOException {
    List<Object> checksums = new ArrayList<>();
    MetricsFile.read(
        folder.resolve(dir).resolve("metrics.csv"), row -> checksums.add(row.checksum()));
    return checksums;
  }

  @Test
  void aResumedRunKeepsItsBitsUnderBlindColluders() throws IOException {
    String attacked =
        AHEAD + "--attack hidden-backdoor,blind:true --nb-real-byz-workers 1 --until-step ";
    train(attacked + 6, "whole");
    train(attacked + 3, "parts");
    train(attacked + 6, "parts");
    assertEquals(checksums("whole"), checksums("parts"));
  }

  @Test
  void aStoredRunKeepsItsPlainMomentum() {
    train(MOMENTUM + "--until-step 2", "plain");
    Outcome changed = run(AHEAD + "--until-step 4", "plain");
    assertEquals(2, changed.status());
    assertTrue(changed.err().contains("look-ahead"), changed.err());
    train(MOMENTUM + "--look-ahead never --until-step 4", "plain");
  }

  @Test
  void autoLooksAheadAndNeverDoesNot() {
    String run = MOMENTUM + "--max-step 3";
    Object plain = train(run, "-").result("loss");
    Object always = train(run + " --look-ahead always", "-").result("loss");
    assertNotEquals(plain, always);
    assertEquals(always, train(run + " --look-ahead auto", "-").result("loss"));
    assertEquals(plain, train(run + " --look-ahead never", "-").result("loss"));
  }

  @Test
  void withoutAMomentumItIsSaidToBeIgnored() {
    String said = train(BLOBS + "--aggregator median --max-step 1 --look-ahead always", "-").err();
    assertTrue(said.contains("--look-ahead is ignored"), said);
  }
}
