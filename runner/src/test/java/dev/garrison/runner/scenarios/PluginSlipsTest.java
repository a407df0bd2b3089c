package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs rules and attacks with beginners' slips, from outside the project. */
@Tag("gate")
class PluginSlipsTest {
  private static final String SEARCHED = " --nb-real-byz-workers 2 --attack optimal-empire";
  private static final String PEERS = "--trainer peer-to-peer,graph:complete,algorithm:";

  @TempDir private static Path classes;

  @BeforeAll
  static void compile() throws IOException {
    UserSources.compile(classes, MoreFiles.listFiles(Path.of("src/test/resources/slips")));
  }

  private static Outcome run(String options) {
    return Runs.run(
        "--dataset blobs,features:4,classes:3 --model jvm-logistic --f 2 --lr 0.3 --max-step 7 --no-progress --plugins %s %s%s%s"
            .formatted(
                classes,
                options,
                options.contains("--nb-workers") ? "" : " --nb-workers 7",
                options.contains("--checkpoint-dir") ? "" : " --checkpoint-dir -")
            .split(" "));
  }

  private static void assertSays(int status, String text, Outcome outcome) {
    assertEquals(status, outcome.status(), outcome.err());
    assertEquals(
        1, outcome.err().lines().filter(line -> line.contains(text)).count(), outcome.err());
  }

  private static double silentLoss(String options) {
    Outcome outcome = run(options);
    assertEquals(0, outcome.status(), outcome.err());
    assertFalse(outcome.err().contains("lab."), outcome.err());
    return outcome.result("loss");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator mean,with:in-place" + SEARCHED,
        "--aggregator mean,with:late-in-place" + SEARCHED,
        "--aggregator gas,rule:(mean,with:in-place)",
        "--aggregator median --pre-aggregators fade,with:in-place" + SEARCHED,
        "--aggregator median --nb-real-byz-workers 2 --attack flip,with:in-place",
        PEERS + "(robust,rule:(mean,with:in-place))",
        PEERS + "(mix,with:in-place)",
        PEERS + "robust --nb-real-byz-workers 2 --attack flip,with:in-place"
      })
  void aPluginThatChangesItsRowsGetsTheResultOfOneThatCopiesThem(String options) {
    assertEquals(silentLoss(options.replace("in-place", "copy")), silentLoss(options));
  }

  @Test
  void anAttackMayAssignItsRows() {
    String options = PEERS + "robust --nb-real-byz-workers 2 --attack flip";
    assertEquals(silentLoss(options), silentLoss(options + ",with:assignment"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator mean,with:adding",
        "--aggregator mean,with:gap",
        "--aggregator mean,with:late-gap",
        "--aggregator median --nb-real-byz-workers 2 --attack flip,with:gap",
        PEERS + "(mix,with:gap)"
      })
  void anOutputThatIsNotFullyWrittenStopsTheRun(String options) {
    assertSays(2, "leaves elements of its output unwritten", run(options));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mean,with:memory",
        "mean,with:late-memory",
        "mean,with:generator-memory",
        "mean,with:step-zero-memory",
        "mean,with:static",
        "hist",
        "mean,with:memory --pre-aggregators server-momentum",
        "median --pre-aggregators fade,with:counter",
        "median --pre-aggregators fade,with:static"
      })
  void undeclaredStateStopsASearchingAttack(String defence) {
    assertSays(
        2,
        "has undeclared state, so the attack's trials",
        run("--aggregator " + defence + SEARCHED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "step-zero-memory", "static"})
  void undeclaredStateDoesNoHarmInAPlainRun(String slip) {
    assertEquals(silentLoss("--aggregator saved"), silentLoss("--aggregator mean,with:" + slip));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mean,with:memory | lab.Mean: has undeclared state",
        "hist | lab.Hist: changes the static field MEMORY"
      })
  void aResumeWarnsOfUndeclaredState(String rule, String warning, @TempDir Path dir) {
    String options = "--aggregator %s --checkpoint-dir %s".formatted(rule, dir);
    silentLoss(options);
    assertSays(0, warning, run(options));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator keep,clones:false",
        "--aggregator keep,clones:false" + SEARCHED,
        "--aggregator keep,clones:false --no-plugin-checks",
        "--aggregator keep,clones:false --trainer asynchronous",
        "--aggregator keep,clones:false --trainer replicated-servers",
        PEERS + "(robust,rule:(keep,clones:false))",
        "--aggregator average --nb-real-byz-workers 2 --attack keep,clones:false"
      })
  void aPluginThatKeepsItsArraysGetsTheResultOfOneThatClonesThem(String options) {
    assertEquals(silentLoss(options.replace("false", "true")), silentLoss(options));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " --nb-real-byz-workers 2 --attack little",
        " --weights examples",
        " --trainer asynchronous"
      })
  void aPlainRunMakesOneInstanceAndCallsItOncePerStep(String options, @TempDir Path dir)
      throws IOException {
    Path log = dir.resolve("log");
    assertSays(0, "opened", run("--aggregator logged,file:" + log + options));
    assertEquals(List.of("0", "1", "2", "3", "4", "5", "6"), Files.readAllLines(log));
  }

  @Test
  void aRuleThatWritesFilesIsSearchedWithoutASecondInstance(@TempDir Path dir) throws IOException {
    Path log = dir.resolve("log");
    String sound = "--aggregator logged,file:" + log;
    assertSays(0, "opened", run(sound + SEARCHED));
    assertSays(2, "has undeclared state", run(sound + ",decay:0.9" + SEARCHED));
    String stored = sound + ",decay:0.9 --checkpoint-dir " + dir.resolve("run");
    silentLoss(stored);
    assertSays(0, "lab.Logged: changes the field scale", run(stored));
    assertEquals(List.of("7", "8", "9", "10", "11", "12", "13"), Files.readAllLines(log));
  }

  @Test
  void oneOptionTurnsTheChecksOff() {
    String off = " --no-plugin-checks";
    assertTrue(Double.isFinite(silentLoss("--aggregator mean,with:memory" + SEARCHED + off)));
    double sound = silentLoss("--aggregator mean");
    assertEquals(sound, silentLoss("--aggregator mean,with:adding" + off));
    assertEquals(sound, silentLoss("--aggregator mean,with:in-place" + off));
  }

  @ParameterizedTest
  @ValueSource(strings = {"generator", "uneven-generator", "cache", "times-zero", "step-zero"})
  void seededRandomnessAndCachesAreNoSlips(String habit) {
    assertTrue(Double.isFinite(silentLoss("--aggregator mean,with:" + habit + SEARCHED)));
  }

  @Test
  void drawsThatCountCallsDoNotStopARun() {
    assertSays(
        0, "lab.Mean: answers differently", run("--aggregator mean,with:counted-draws" + SEARCHED));
  }

  @Test
  void aResumeWarnsThatAGeneratorStartsAgain(@TempDir Path dir) {
    String options = "--aggregator mean,with:generator --checkpoint-dir " + dir;
    silentLoss(options);
    assertSays(0, "lab.Mean: its random generator starts again", run(options));
  }

  @Test
  void aDeclaredRequirementIsEnforced() {
    assertSays(
        2,
        "needs n >= 2f + 1, got n=4, f=2, by the @Requires of lab.Mean",
        run("--aggregator mean --nb-workers 4"));
    String err =
        run("--aggregator mean --nb-workers 5 --nb-real-byz-workers 1 --attack silent").err();
    assertTrue(!err.contains("accepts fewer rows") && err.contains("step 1 is skipped"), err);
  }

  @Test
  void everyCopyOfARuleIsClosedAtOnce() {
    int open = 0;
    int copies = 0;
    for (String line : run("--aggregator saved" + SEARCHED).err().lines().toList()) {
      if (line.equals("opened")) {
        copies++;
        open++;
      } else if (line.equals("closed")) {
        open--;
      }
      assertTrue(open <= 2, "only the rule and one copy are open");
    }
    assertTrue(copies > 50, "copies: " + copies);
    assertEquals(0, open);
  }
}
