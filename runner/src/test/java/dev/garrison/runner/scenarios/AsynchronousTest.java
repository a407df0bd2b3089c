package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whose server waits for nobody. */
class AsynchronousTest {
  private static final String USUAL =
      "--experiment digits,model:logistic --trainer asynchronous --nb-workers 9 --pace 1=4,5=10"
          + " --learning-rate-args initial-rate:0.1 --no-progress --seed 3 --evaluation-delta -1";

  @TempDir private Path folder;

  private Outcome run(String dir, String more) {
    return Runs.run(
        RunFiles.words(USUAL + " " + more, "--checkpoint-dir", folder.resolve(dir).toString()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--staleness-power 0.5",
        "--nb-decl-byz-workers 1 --pre-aggregators kardam",
        "--pre-aggregators buffers,count:3"
      })
  @Tag("gate")
  void goesOnToTheBit(String filter) throws IOException {
    String more = filter + " --aggregator median --worker-momentum 0.5 --until-step ";
    assertEquals(0, run("whole", more + 25).status());
    assertEquals(0, run("parts", more + 11).status());
    Outcome rest = run("parts", more + 25);
    assertEquals(0, rest.status(), rest.err());
    assertTrue(rest.out().contains(" units for 25 steps"), rest.out());
    Map<String, float[]> expected = RunFiles.vectors(folder.resolve("whole"));
    Map<String, float[]> there = RunFiles.vectors(folder.resolve("parts"));
    assertEquals(expected.keySet(), there.keySet());
    expected.forEach((name, values) -> assertArrayEquals(values, there.get(name), name));
  }

  /** Two of nine are in each buffer of seven: averaging breaks, a median does not. */
  @ParameterizedTest
  @CsvSource({"median, 0.6, 1", "average, 0, 0.6"})
  @Tag("gate")
  void rulesAreForWhatIsInTheBuffer(String rule, double least, double most) {
    Outcome outcome =
        run(
            rule,
            "--buffer 7 --nb-decl-byz-workers 2 --nb-real-byz-workers 2 --byzantine-ids 0,1 --attack reverse"
                + " --max-step 150 --aggregator "
                + rule);
    if (outcome.status() == 3) {
      assertEquals("average", rule);
      return;
    }
    assertEquals(0, outcome.status(), outcome.err());
    double accuracy =
        Double.parseDouble(outcome.out().replaceAll("(?s).* top1-X-acc=([0-9.]+) .*", "$1"));
    assertTrue(accuracy >= least && accuracy <= most, outcome.out());
  }

  /** The schedule is another one then, and asks for parameters that nobody has kept. */
  @Test
  @Tag("gate")
  void goesOnWithAnotherBuffer() {
    String more = "--aggregator median --until-step ";
    assertEquals(0, run("changed", more + 9).status());
    Outcome rest = run("changed", more + 20 + " --buffer 3 --resume-with-changes");
    assertEquals(0, rest.status(), rest.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--audit 0.5", "--participation 3", "--codec sign", "--step-timeout 3"})
  void whatNeedsCertainWorkersIsRefused(String option) {
    Outcome outcome = run("no", "--aggregator median " + option);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().startsWith("error: " + option.split(" ")[0]), outcome.err());
  }

  @Test
  void aBufferThatLiarsFillAloneIsRefused() {
    Outcome outcome = run("no", "--aggregator median --nb-decl-byz-workers 3 --buffer 6");
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("--buffer: expected 7 to 9"), outcome.err());
  }
}
