package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.contents;
import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.hash.HashCode;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.OneDnn;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.RunChange;
import dev.garrison.runner.Main;
import dev.garrison.runner.config.ClusterConfig;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.stored.OneDnnSetting;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import dev.garrison.tools.evaluate.Evaluate;
import dev.garrison.tools.plot.Plot;
import dev.garrison.tools.predict.Predict;
import dev.garrison.tools.replay.Replay;
import dev.garrison.tools.watch.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Run folders of the releases, each with two steps. */
class StoredRunsTest {
  /** Another processor may give other last bits; a step moves each loss by far more. */
  private static final double LAST_BITS = 2e-6;

  @TempDir private Path folder;

  private static double loss(Path eval) throws IOException {
    return Iterables.getLast(EvaluationFile.read(eval)).metrics().get(EvaluationLine.LOSS);
  }

  private static void assertResumedLikeItsRelease(StoredFolder run) throws IOException {
    assertEquals(
        loss(Path.of(run.original() + ".resumed")), loss(run.dir().resolve("eval")), LAST_BITS);
    assertResumed(run);
  }

  private static void assertResumed(StoredFolder run) throws IOException {
    assertTrue(
        Files.readString(run.dir().resolve("eval"))
            .startsWith(Files.readString(run.original().resolve("eval"))));
    List<String> before = Files.readAllLines(run.original().resolve("metrics.csv"));
    List<String> after = Files.readAllLines(run.dir().resolve("metrics.csv"));
    assertEquals(before.size() + 2, after.size());
    for (int i = 0; i < before.size(); i++) {
      assertTrue(after.get(i).startsWith(before.get(i)), after.get(i));
    }
    SavedRun saved = SavedRun.read(run.dir());
    assertEquals(StoredFormat.RUN.current(), saved.format());
    assertEquals(List.of(), saved.get(RunChange::all));
    assertEquals(
        SavedRun.read(run.original()).identity().json(),
        saved.json().getAsJsonArray("history").get(0).getAsJsonObject().get("identity"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7340539/rfa",
        "7340539/signum",
        "977222c0/replicated",
        "977222c0/peers",
        "977222c0/table",
        "977222c0/top-k",
        "977222c0/local-steps",
        "92ac3638/peers",
        "b80da6d9/table",
        "b80da6d9/best",
        "b80da6d9/private"
      })
  @Timeout(300)
  @Tag("gate")
  void everyOtherKindOfRunIsReadAndResumes(String name) throws IOException {
    isReadUnchangedAndResumesUnderItsCommand(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"7340539/bucketing", "977222c0/stateful", "92ac3638/table"})
  @Timeout(300)
  @Tag("gate")
  void isReadUnchangedAndResumesUnderItsCommand(String name) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    // These two print four decimals
    assertEquals(
        loss(run.dir().resolve("eval")),
        run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", "-").result("loss"),
        1e-4);
    Path scores = folder.resolve("scores.csv");
    run(0, Evaluate.class, "--model-dir", run.dir(), "--csv", scores);
    assertEquals(
        loss(run.dir().resolve("eval")),
        Double.parseDouble(
            Splitter.on(',').splitToList(Iterables.getLast(Files.readAllLines(scores))).get(1)),
        1e-4);
    assertEquals(contents(run.original()), contents(run.dir()));

    run.again(0);
    assertResumedLikeItsRelease(run);
  }

  @ParameterizedTest
  @ValueSource(strings = {"92ac3638/rehearsal", "b80da6d9/server", "b80da6d9/rehearsal"})
  @Tag("gate")
  void aRunWithRecordedProposalsOrSitesHasAPageAndResumes(String name) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    assertTrue(RunPage.of(run.dir()).orElseThrow().toString().contains("Ended at step 2"));
    assertEquals(contents(run.original()), contents(run.dir()));
    run.again(0);
    assertResumedLikeItsRelease(run);
  }

  /** Rounding decides where the search ends, so only a JVM model has a recorded result. */
  @Test
  @Tag("gate")
  void aSearchingAttackResumes() throws IOException {
    StoredFolder run = StoredFolder.copy("92ac3638/server", folder);
    assertTrue(RunPage.of(run.dir()).orElseThrow().toString().contains("Ended at step 2"));
    assertEquals(contents(run.original()), contents(run.dir()));
    run.again(0);
    assertResumed(run);
  }

  @Test
  void everyStoredRunHasAnOutcomeWhoseReadingChangesNoFile() throws IOException {
    Path releases = StoredFolder.copy("7340539/rfa", folder).original().getParent().getParent();
    List<Path> runs;
    try (Stream<Path> files = Files.walk(releases, 3)) {
      runs =
          files
              .filter(file -> file.endsWith(SavedRun.FILE))
              .map(Path::getParent)
              .filter(dir -> Files.exists(dir.resolve("eval")))
              .toList();
    }
    assertTrue(runs.size() >= 17, runs::toString);
    for (Path dir : runs) {
      Object before = contents(dir);
      RunOutcome outcome = RunOutcome.read(dir);
      EvaluationLine last = Iterables.getLast(EvaluationFile.read(dir.resolve("eval")));
      assertTrue(outcome.hasEnded(), dir::toString);
      assertEquals(last.step(), outcome.step(), dir::toString);
      assertTrue(outcome.scores().entrySet().containsAll(last.metrics().entrySet()), dir::toString);
      assertEquals(Optional.empty(), outcome.degraded(), dir::toString);
      assertEquals(List.of(), outcome.problems(), dir::toString);
      assertTrue(outcome.toJson().contains("\"influence\""), dir::toString);
      assertEquals(before, contents(dir));
    }
  }

  @Test
  @Tag("gate")
  void aRunOfAKerasExportIsRepeatedAndResumes() throws IOException {
    StoredFolder run = StoredFolder.copy("92ac3638/keras", folder);
    // The result line has four decimals
    assertEquals(
        loss(run.dir().resolve("eval")),
        run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", "-").result("loss"),
        1e-4);
    run.again(0);
    assertResumedLikeItsRelease(run);
  }

  @Test
  void aStoredSchemaPredictsAsItsReleaseDid() throws IOException {
    StoredFolder run = StoredFolder.copy("92ac3638/table", folder);
    Path output = folder.resolve("predicted.csv");
    run(
        0,
        Predict.class,
        run.dir(),
        "--input",
        "src/test/resources/releases/units.csv",
        "--output",
        output);
    List<String> expected = Files.readAllLines(Path.of(run.original() + ".predicted"));
    List<String> actual = Files.readAllLines(output);
    assertEquals(expected.size(), actual.size());
    assertEquals(expected.get(0), actual.get(0));
    for (int i = 1; i < expected.size(); i++) {
      List<String> then = Splitter.on(',').splitToList(expected.get(i));
      List<String> now = Splitter.on(',').splitToList(actual.get(i));
      assertEquals(then.get(0), now.get(0));
      assertEquals(Double.parseDouble(then.get(1)), Double.parseDouble(now.get(1)), LAST_BITS);
    }
  }

  @Test
  @Tag("gate")
  void aCorrectionIsAnnouncedOnceAndTheEarlierArgumentStays() throws IOException {
    StoredFolder run = StoredFolder.copy("7340539/optimal-empire", folder);
    assertTrue(
        run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", "-")
            .err()
            .contains("optimal-empire now searches"));
    assertTrue(
        run.again(2, "--attack-args", "columns:4096")
            .err()
            .contains("columns:0 in the checkpoint of step 2, columns:4096 now"));
    assertTrue(run.again(0).err().contains("optimal-empire now searches on both sides"));
    // A machine without fonts warns of that at every run
    String second = run.again(0).err().replace("warn: no plots", "");
    assertTrue(
        second.contains("using --attack optimal-empire,columns:0") && !second.contains("warn"),
        second);
  }

  @Test
  @Tag("gate")
  void aSearchAgainstStateIsAnnounced() throws IOException {
    StoredFolder run = StoredFolder.copy("977222c0/server", folder);
    for (Outcome outcome :
        List.of(
            run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", folder.resolve("again")),
            run.again(0))) {
      assertTrue(
          outcome.err().contains("optimal-little now searches against a defence with state"),
          outcome.err());
    }
    assertEquals(4, Iterables.getLast(EvaluationFile.read(run.dir().resolve("eval"))).step());
  }

  @Test
  void stepsOlderThanChecksumsAreNotAccused() throws IOException {
    StoredFolder run = StoredFolder.copy("7340539/rfa", folder);
    assertTrue(
        run(2, Replay.class, run.dir(), "--verify", "..").err().contains("older than checksums"));
    run.again(0);
    assertTrue(
        run(2, Replay.class, run.dir(), "--verify", "..").err().endsWith("try --verify 2..\n"));
    assertTrue(
        run(0, Replay.class, run.dir(), "--verify", "2..")
            .out()
            .endsWith(
                "not checked: the checkpoint of step 2 is older than checksums\nverified: steps 3 to 4, from the checkpoint of step 2\n"));
  }

  @Test
  void aRepetitionMayChangeTheNumberOfAttackers() throws IOException {
    Path dir = StoredFolder.copy("7340539/bucketing", folder).dir();
    assertEquals(
        2,
        run(
                0,
                Main.class,
                "--from",
                dir.resolve("run.json"),
                "--nb-real-byz-workers",
                0,
                "--checkpoint-dir",
                "-")
            .result("step"));
  }

  @Test
  void theOptionsOfAClusterRunAreDerivedToo() throws IOException {
    Path file = StoredFolder.copy("7340539/bucketing", folder).dir().resolve("run.json");
    Files.writeString(
        file,
        Files.readString(file)
            .replace(
                "\"run\": {",
"""
"run": {"cluster": {"nodes": {"ps": ["127.0.0.1:7000"], "w": ["127.0.0.1:7001"]},
  "ps-job-name": "ps", "wk-job-name": "w", "insecure": true, "resync": 1000,
  "udp": 2, "udp-rate": 0, "udp-fill": "zero"},
"""));
    RunConfig config = RunConfig.of(SavedRun.read(file.getParent()).options());
    ClusterConfig cluster = config.cluster().orElseThrow();
    assertEquals("w", cluster.workerJob());
    assertEquals(2, cluster.udp().orElseThrow().workers());
    assertEquals(Optional.empty(), cluster.credentials());
    assertTrue(config.behaviour().stepWait().isEndless());
    assertFalse(config.options().has("resync"), "refused without --codec sign");
  }

  @Test
  void aKilledRunOfTheFirstReleaseHasAPage() throws IOException {
    Path dir = StoredFolder.copy("7340539/rfa", folder).dir();
    Files.delete(dir.resolve("workers.csv"));
    Files.delete(dir.resolve("model.ckpt-2.index"));
    assertTrue(RunPage.of(dir).orElseThrow().toString().contains("or killed, at step 2"));
  }

  @Test
  @NeedsFonts
  void pagesAndFiguresShowBothReleases() throws IOException {
    StoredFolder first = StoredFolder.copy("7340539/signum", folder);
    StoredFolder second = StoredFolder.copy("977222c0/server", folder);
    assertTrue(
        run(0, Plot.class, "runs", first.dir(), second.dir(), "--out", folder.resolve("runs.png"))
            .err()
            .contains("different builds of Garrison"));
    assertTrue(
        run(0, Replay.class, second.dir(), "--out", folder.resolve("replay"))
            .out()
            .contains("centered-clipping"));
    for (StoredFolder run : List.of(first, second)) {
      String page = RunPage.of(run.dir()).orElseThrow().toString();
      assertTrue(
          page.contains("Ended at step 2") && page.contains("--from ") && page.contains("<img"),
          page);
      assertEquals(contents(run.original()), contents(run.dir()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"99", "\"next\"", "null"})
  void everyReaderRefusesAnUnknownFormatInOneLine(String format) throws IOException {
    StoredFolder run = StoredFolder.copy("977222c0/server", folder);
    Path dir = run.dir();
    Files.writeString(dir.resolve("run.json"), "{\"format\": " + format + "}");
    Map<Path, HashCode> before = contents(dir);
    for (Outcome outcome :
        List.of(
            run.again(2),
            run.again(2, "--resume-with-changes"),
            run(2, Main.class, "--from", dir),
            run(2, Replay.class, dir),
            run(2, Evaluate.class, "--model-dir", dir),
            run(2, Watch.class, dir),
            run(2, Plot.class, "runs", dir, "--out", folder.resolve("runs.png")))) {
      assertTrue(
          outcome.err().matches("error: .*run.json: .*format.*upgrade Garrison\n"), outcome.err());
    }
    assertEquals(before, contents(dir));
  }

  @Test
  @Tag("process")
  @Tag("long") // Loads TensorFlow in a second JVM
  void aKillDuringTheFirstResumeLosesNothing() throws Exception {
    StoredFolder run = StoredFolder.copy("7340539/rfa", folder);
    List<String> endless = new ArrayList<>(run.words());
    endless.set(endless.indexOf("--max-step") + 1, "0");
    endless.addAll(List.of("--checkpoint-period", "1000000", "--trace"));
    try (RunningProgram program =
        new RunningProgram(OwnJvm.brief(Main.class, endless.toArray(String[]::new)))) {
      program.await("step 5:");
      program.signal("KILL");
      assertEquals(137, program.status());
    }
    // The description is migrated, but the latest checkpoint is still the release's
    assertEquals(StoredFormat.RUN.current(), SavedRun.read(run.dir()).format());
    run.again(0);
    assertResumedLikeItsRelease(run);
  }

  @Test
  @Tag("gate")
  void aRunKeepsItsKernelsUnlessTheyAreChangedOnPurpose() throws IOException {
    StoredFolder run = StoredFolder.copy("977222c0/top-k", folder);
    assertTrue(
        run.again(2, "--onednn", "always")
            .err()
            .contains("--onednn: auto in the checkpoint of step 2, always now"));
    Path repeated = folder.resolve("repeated");
    run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", repeated);
    assertEquals(OneDnn.AUTO, OneDnnSetting.of(SavedRun.read(repeated).identity()));
    run.again(0, "--onednn", "always", "--resume-with-changes");
    assertEquals(OneDnn.ALWAYS, OneDnnSetting.of(SavedRun.read(run.dir()).identity()));
  }
}
