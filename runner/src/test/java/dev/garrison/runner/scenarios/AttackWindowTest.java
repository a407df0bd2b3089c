package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every attack takes a window of steps, under every trainer. */
@Tag("gate")
class AttackWindowTest {
  private static final String RUN =
      "--dataset blobs,features:4 --model jvm-logistic --no-progress --evaluation-delta -1 --lr 0.1 --nb-workers 7 --f 1 ";
  private static final String SERVER = "--aggregator average ";
  private static final String ATTACKED = "--nb-real-byz-workers 1 --attack ";

  @TempDir private Path folder;

  private static Outcome run(int status, String options) {
    Outcome outcome = Runs.run(List.of((RUN + options).split(" +")));
    assertEquals(status, outcome.status(), outcome.err());
    return outcome;
  }

  private static double loss(String options, int steps) {
    return run(0, options + " --checkpoint-dir - --max-step " + steps).result("loss");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --aggregator average | sign-flip | little,z:0
          --aggregator average | blind-inversion | blind-inversion,first:99
          --aggregator average --local-steps 3 --local-learning-rate 0.5 | label-flip | blind-inversion,first:99
          --aggregator average --trainer replicated-servers | sign-flip | little,z:0
          --trainer peer-to-peer,algorithm:gossip | sign-flip | little,z:0
          --trainer peer-to-peer,algorithm:gossip | dissensus,epsilon:30 | little,z:0
          """)
  void attackersWaitUntilTheFirstStepAndStopAfterTheLast(String run, String attack, String idle) {
    String options = run + " " + ATTACKED;
    assertEquals(loss(options + idle, 2), loss(options + attack + ",first:3", 2));
    assertNotEquals(loss(options + idle, 3), loss(options + attack + ",first:3", 3));
    double once = loss(options + attack + ",first:3,last:3", 4);
    assertEquals(once, loss(options + attack + ",first:3,every:2", 4));
    assertNotEquals(once, loss(options + attack + ",first:3", 4));
  }

  @Test
  void aWaitingWorkerIsHonest() {
    assertEquals(
        loss(SERVER, 3), loss(SERVER + "--attacker-data own " + ATTACKED + "silent,first:4", 3));
  }

  @Test
  void theLateAscentIsAnAscentWithAWindow() {
    String options = "--aggregator median " + ATTACKED;
    assertEquals(
        loss(options + "ascent,first:4", 5), loss(options + "late-ascent,period:5,steps:2", 5));
  }

  @Test
  void aRunResumesOnlyWithItsWindowAndSaysIfThatNeverCame() throws IOException {
    String options = "--aggregator median " + ATTACKED + "ascent,first:";
    Path parts = folder.resolve("parts");
    Path whole = folder.resolve("whole");
    run(0, options + "4 --until-step 2 --checkpoint-dir " + parts);
    assertTrue(AttackNotes.read(parts).remarks().contains(AttackNotes.NEVER_ACTED));
    String err = run(2, options + "3 --until-step 6 --checkpoint-dir " + parts).err();
    assertTrue(err.contains("first"), err);
    run(0, options + "4 --until-step 6 --checkpoint-dir " + parts);
    assertFalse(AttackNotes.read(parts).remarks().contains(AttackNotes.NEVER_ACTED));
    run(0, options + "4 --until-step 6 --checkpoint-dir " + whole);
    assertArrayEquals(
        RunFiles.vectors(whole).get("parameters"), RunFiles.vectors(parts).get("parameters"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ascent,first:0 | ascent: argument first (int in [1, inf)",
        "silent,first:5,last:4 | silent: needs last >= first",
        "nan,every:often | nan: argument every"
      })
  void aSenselessWindowIsRefused(String attack, String error) {
    String err = run(2, SERVER + "--checkpoint-dir - " + ATTACKED + attack).err();
    assertTrue(err.contains(error), err);
  }
}
