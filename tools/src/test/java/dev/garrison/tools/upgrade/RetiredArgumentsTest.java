package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.gson.JsonObject;
import dev.garrison.results.records.RunChange;
import dev.garrison.runner.Main;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.replay.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retired arguments and moved classes, in stored runs and in new ones. */
class RetiredArgumentsTest {
  private static final String NEW_RUN =
      "--experiment blobs --model jvm-logistic --nb-workers 7 --f 1 --max-step 1 ";

  @TempDir private Path folder;

  private static Outcome train(int status, String options, Path dir) {
    String command = NEW_RUN + options + " --checkpoint-dir " + dir;
    return run(status, Main.class, Splitter.on(' ').splitToList(command).toArray());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --aggregator caf%s | solver:auto | solver:full
          --aggregator in-parts,rule:dnc%s | solver:auto | solver:full
          --aggregator median --trainer asynchronous%s | fair:true | fair:false
          --trainer peer-to-peer,graph:complete,spread:1%s | generator:portable | generator:jdk
          --aggregator median --nb-real-byz-workers 1 --attack gaussian%s | generator:portable | generator:jdk
          --aggregator median --nb-real-byz-workers 1 --attack ascent%s | clip:true | clip:false
          --aggregator median --nb-real-byz-workers 1 --attack mimic%s | retarget:false | retarget:true
          """)
  @Tag("gate")
  void aNewRunMaySpellOutOnlyTodaysValue(String options, String today, String old) {
    Path dir = folder.resolve("run");
    String refusal = train(2, options.formatted("," + old), dir).err();
    assertTrue(refusal.contains(old + " is retired; leave the argument out"), refusal);

    train(0, options.formatted("," + today), dir);
    JsonObject identity = SavedRun.read(dir).identity().json();
    train(2, options.formatted("," + old), dir);
    train(0, options.formatted(""), dir);
    assertEquals(identity, SavedRun.read(dir).identity().json());
  }

  @Test
  void aNewRunIsRefusedTheRetiredStage() {
    String refusal = train(2, "--pre-aggregators auto-winsorize", folder.resolve("run")).err();
    assertTrue(refusal.contains("is retired") && refusal.contains("give winsorize"), refusal);
  }

  @ParameterizedTest
  @CsvSource({
    "977222c0/asynchronous, asynchronous now gives the workers fair turns",
    "14c95fac/retired-values, random now draws the same noise",
    "14c95fac/retired-target, mimic now keeps its first target",
    "14c95fac/retired-clip, ascent now scales its rows down"
  })
  @Tag("gate")
  void aStoredRunResumesUnderItsCommandAndSaysOnceWhatDiffers(String name, String effect)
      throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    String first = run.again(0).err();
    assertTrue(first.contains(effect), first);
    run(0, Replay.class, run.dir(), "--verify", "2..");
    String second = run.again(0).err();
    assertFalse(second.contains(effect), second);
    assertEquals(List.of(), SavedRun.read(run.dir()).get(RunChange::all));
  }

  @Test
  @Tag("gate")
  void aResumeByTheFolderAloneSaysItOnceToo() throws IOException {
    Path dir = StoredFolder.copy("14c95fac/retired-target", folder).dir();
    String said = run(0, Main.class, "--from", dir, "--checkpoint-dir", dir).err();
    assertEquals(1, said.lines().filter(line -> line.contains("mimic now keeps")).count(), said);
  }

  @Test
  @Tag("gate")
  void verificationNamesTheStepsThatItCannotCheck() throws IOException {
    StoredFolder run = StoredFolder.copy("14c95fac/retired-clip", folder);
    String before = run(2, Replay.class, run.dir(), "--verify", "..").err();
    assertTrue(before.contains("steps 1 to 2 cannot be checked"), before);
    run.again(0);
    String after = run(2, Replay.class, run.dir(), "--verify", "..").err();
    assertTrue(after.contains("steps 1 to 2 cannot be checked"), after);
    assertTrue(after.endsWith("try --verify 2..\n"), after);
  }

  @ParameterizedTest
  @CsvSource({"93f77dac/deltas, winsorize", "14c95fac/retired-stage, server-momentum"})
  @Tag("gate")
  void theRetiredStageBecomesWhatItHadDecidedOn(String name, String stage) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    for (int resume = 0; resume < 2; resume++) {
      run.again(0);
      SavedRun saved = SavedRun.read(run.dir());
      assertEquals(List.of(stage), saved.options().all("pre-aggregators"));
      assertEquals(List.of(), saved.get(RunChange::all));
    }
    run(0, Replay.class, run.dir(), "--verify", "2..");
  }

  @Test
  @Tag("gate")
  void aBundledClassIsFoundWhateverItsPackageWas() throws IOException {
    Path dir = StoredFolder.copy("14c95fac/retired-values", folder).dir();
    Path file = dir.resolve(SavedRun.FILE);
    Files.writeString(file, Files.readString(file).replace("dev.garrison.", "dev.garrison.old."));
    run(0, Main.class, "--from", dir, "--checkpoint-dir", dir);
    assertEquals(List.of(), SavedRun.read(dir).get(RunChange::all));
  }
}
