package dev.garrison.tools.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Printed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens before the server starts. Python's test_rehearsal.py has whole rehearsals. */
class RehearsalTest {
  @TempDir Path dir;

  /** Returns the standard error. */
  private String rehearse(int status, String line, String... more) throws InterruptedException {
    List<String> words = new ArrayList<>(List.of("rehearse", "--dir", dir.toString()));
    Splitter.on(' ').split(line).forEach(words::add);
    words.addAll(List.of(more));
    try (Printed printed = new Printed()) {
      assertEquals(status, Site.run(new StopSignal(), words.toArray(String[]::new)), printed::err);
      return printed.err();
    }
  }

  private static OptionValues training(String line) {
    return RehearsalPlan.parse(Splitter.on(' ').splitToList(line)).orElseThrow().training();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--sites 3 python train.py | then -- and the script",
        "--sites 3 -- | then -- and the script",
        "--sites 0 -- true | --sites",
        "--sites 3 --liars 3 -- true | fewer than the 3 sites",
        "--sites 4 --liars 2 -- true | needs 5 sites",
        "--rounds 0 -- true | --rounds",
        "--local-attack nan -- true | add --liars",
        "--liars 1 --local-attack little -- true | take a local attack",
        "--attack drift -- true | add --liars",
        "--liars 1 --local-attack backdoor -- true | has only the sites",
        "--liars 1 --local-attack label-flip -- true | changes batches",
        "--liars 1 --attack hidden-backdoor -- true | needs the model",
        "--liars 1 --attack dissensus -- true | needs a graph",
        "--liars 1 --attack drift --attack-args evaluations:0 -- true | evaluations",
        "--liars 1 --attack drift --local-attack nan -- true | not both",
        "--liars 1 --attack drift --byzantine-ids 0 -- true | the last --liars",
        "--epochs 3 -- true | does not take it",
        "--listen 127.0.0.1:1 -- true | does not take it",
        "--liers 1 -- true | did you mean --liars",
        "--local-steps many -- true | --local-steps"
      })
  void aMistakeIsRefusedBeforeAnyScriptStarts(String line, String cause) throws Exception {
    String said = rehearse(2, line);
    assertTrue(said.contains(cause) && said.lines().count() == 1, said);
    assertFalse(Files.exists(dir.resolve("site-0")));
  }

  @Test
  void aFolderOfTheUsersIsLeftAlone() throws Exception {
    Path own = Files.writeString(dir.resolve("initial.safetensors"), "mine");
    assertTrue(rehearse(2, "--overwrite -- true").contains("name another folder"));
    assertEquals("mine", Files.readString(own));
  }

  @Test
  void aRehearsalIsPrivateAndDeletesNothingThatItsScriptNames() throws Exception {
    Path fresh = dir.resolve("fresh");
    Path table = fresh.resolve("site-0/mine.csv");
    RehearsalPlan plan =
        RehearsalPlan.parse(List.of("--dir", fresh.toString(), "--", "true", "--data=" + table))
            .orElseThrow();
    try (RehearsalFolder folder = new RehearsalFolder(plan)) {
      assertEquals(
          "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(fresh)));
      Files.createDirectory(table.getParent());
      Files.writeString(table, "mine");
      assertThrows(UserException.class, folder::prepare);
    }
    assertEquals("mine", Files.readString(table));
  }

  @Test
  void theServerHasTheRecommendedDefenceUnlessARuleIsNamed() {
    OptionValues usual = training("-- python train.py --aggregator mine");
    assertEquals(List.of("1"), usual.all("f"));
    assertFalse(usual.has("aggregator") || usual.has("learning-rate"));
    assertEquals(List.of("1"), training("--aggregator median -- true").all("learning-rate"));
    assertEquals(List.of("2"), training("--aggregator caf --lr 2 -- true").all("learning-rate"));
    assertEquals(List.of("average"), training("--sites 2 -- true").all("aggregator"));
  }

  @Test
  void theServerWaitsAsThatOfARealRun() {
    OptionValues usual = training("-- true");
    for (String option : List.of("min-sites", "step-timeout", "max-wait")) {
      assertFalse(usual.has(option), option);
    }
  }

  @Test
  void theServerForgesOnlyWhatASiteCannot() {
    assertEquals(
        List.of("3,4"),
        training("--sites 5 --liars 2 --attack drift -- true").all("byzantine-ids"));
    assertFalse(training("--liars 1 --attack noise -- true").has("attack"));
  }

  @Test
  void aScriptThatNeverJoinsIsToldWhatToCall() throws Exception {
    String said =
        rehearse(1, "--sites 3 -- sh -c", "echo $GARRISON_SITE_NUMBER/$GARRISON_SITE_COUNT");
    assertTrue(said.contains("0/3\nerror: site-0 ended without joining"), said);
    assertTrue(rehearse(1, "-- ./no-such-script").contains("No such file"));
  }

  @Test
  void endingAGroupEndsWhatItsProgramStarted() throws Exception {
    Path pipe = dir.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    String script = "(trap '' TERM; echo started; exec sleep 1000) > \"$0\" & wait";
    ProcessGroup group =
        new ProcessGroup(ProcessGroup.prepare(List.of("sh", "-c", script, pipe.toString())));
    try (var lines = Files.newBufferedReader(pipe, UTF_8)) {
      assertEquals("started", lines.readLine());
      ProcessGroup.end(List.of(group));
      // The pipe ends only when its last writer is gone
      assertEquals(-1, lines.read());
    }
  }
}
