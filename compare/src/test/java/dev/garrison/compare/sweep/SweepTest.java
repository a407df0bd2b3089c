package dev.garrison.compare.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ObjectArrays;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@Tag("gate")
class SweepTest {
  @TempDir private Path folder;

  private String[] words(String grid, String... more) throws IOException {
    Path file = folder.resolve("grid.json");
    Durable.write(
        file, "{experiment: blobs, 'nb-workers': 5, 'nb-decl-byz-workers': 1, " + grid + "}");
    return ObjectArrays.concat(
        new String[] {file.toString(), "--dir", folder.toString()}, more, String.class);
  }

  private static Outcome sweep(int status, String... words) {
    Outcome outcome = Outcome.of(() -> Sweep.run(new StopSignal(), words));
    assertEquals(status, outcome.status(), outcome.err());
    return outcome;
  }

  private List<StoredRun> runs() {
    return SweepFile.read(folder.resolve("grid")).entries().stream()
        .map(entry -> new RunStore(folder.resolve("store")).run(entry.key()))
        .toList();
  }

  /** An attack whose work is in another class. */
  private String plugin(String statement) throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("Mine.java"),
"""
 package mine; import dev.garrison.attacks.*;
class Helper { static void at(long step, float[] row) throws Exception { java.util.Arrays.fill(row, 1); %s } }
@dev.garrison.core.Plugin(name = "mine", summary = "") public final class Mine implements ColludingAttack {
  public void forge(AdversaryView view, float[][] rows) {
    try { Helper.at(view.honest().step(), rows[0]); } catch (Exception e) { throw new IllegalStateException(e); } } }
"""
                .formatted(statement));
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-d", folder + "/classes", source.toString()));
    return "plugins: '" + folder + "/classes', ";
  }

  @Test
  void repeatsOnlyWhatAnEditTouchesAndOutlivesAFailure() throws IOException {
    String[] words =
        words(
            plugin("")
                + "'max-step': 3, 'learning-rate': 0.001, aggregator: [median, krum, bulyan], attack: [mine, zero]",
            "--processes",
            "1");
    assertTrue(
        sweep(0, ObjectArrays.concat(words, "--plan"))
            .out()
            .matches("(?s)6 runs\n +2 cannot be: [^\n]*bulyan.* 4 new\ncost: .*"));
    assertFalse(Files.exists(folder.resolve("store")));
    String table = sweep(0, words).out();
    plugin("\n// only a comment\n");
    Outcome again = sweep(0, words);
    assertTrue(again.err().contains("4 already there"), again.err());
    assertEquals(table, again.out());
    plugin("throw new Exception(\"broken\");");
    String said = sweep(1, words).err();
    assertTrue(
        said.matches(
            "(?s).* 2 already there.* 2 repeated, because of changes in mine.Mine\n.*error: 2 failed: .*broken.*"),
        said);
  }

  @Test
  void aRunIsTheSameHoweverItsArgumentsAreWritten() throws IOException {
    String grid =
        "'max-step': 1, 'learning-rate': 0.001, aggregator: median, optimizer: ['sgdw', 'sgdw,weight-decay:0.00010'],"
            + " model: ['mlp', 'mlp,hidden:100'],"
            + " partition: ['similarity,gamma:1', 'similarity,gamma:1.0', 'similarity,gamma:0.5']";
    String plan = sweep(0, words(grid, "--plan")).out();
    assertTrue(plan.matches("(?s)12 runs\n +2 new\n +10 the same as another\n.*"), plan);
  }

  @Test
  @Tag("long")
  void aRunWhoseProcessDiesGoesOnToTheSameBits() throws IOException {
    sweep(
        0,
        words(
            plugin(
                    "if (step == 12 && new java.io.File(\""
                        + folder
                        + "/died\").createNewFile()) Runtime.getRuntime().halt(137);")
                + "'max-step': 20, 'checkpoint-delta': 5, 'worker-momentum': 0.5, 'learning-rate': 0.001, aggregator: median, attack: [mine, 'constant,value:1']",
            "--processes",
            "1"));
    assertTrue(
        Files.readString(runs().get(0).folder().resolve(StoredRun.LOG))
            .contains("resuming from the checkpoint"));
    assertEquals(runs().get(1).result().scores(), runs().get(0).result().scores());
  }

  @Test
  @Tag("long")
  void twoSweepsMakeEachRunOnce() throws Exception {
    String[] words =
        words(
            "'max-step': 5, 'learning-rate': 0.001, aggregator: median, seeds: 8",
            "--processes",
            "1");
    try (RunningProgram one = new RunningProgram(OwnJvm.brief(Sweep.class, words))) {
      one.await("8 runs");
      sweep(0, words);
      assertEquals(0, one.status(), one::text);
    }
    for (StoredRun run : runs()) {
      assertEquals(
          1,
          Files.readAllLines(run.folder().resolve(StoredRun.LOG)).stream()
              .filter(line -> line.startsWith("result: "))
              .count());
    }
  }

  @Test
  @Tag("long")
  void servesItsPageAndSavesAtASignal() throws Exception {
    String grid =
        plugin(
                "if (step == 3) new java.io.FileOutputStream(java.io.FileDescriptor.err).write(\"under way\\n\".getBytes());")
            + "'max-step': 99999999, 'learning-rate': 0.001, aggregator: median, attack: mine";
    try (RunningProgram sweep =
        new RunningProgram(OwnJvm.brief(Sweep.class, words(grid, "--serve", "127.0.0.1:0")))) {
      URI page = URI.create(sweep.await("live: ").substring("live: ".length()));
      sweep.await("under way");
      assertTrue(Resources.toString(page.toURL(), UTF_8).contains("1 (begun)"));
      sweep.terminate();
      assertEquals(130, sweep.status(), sweep::text);
    }
    assertEquals("begun", runs().get(0).state());
    assertTrue(new CheckpointStore(runs().get(0).folder(), 3, 1).steps().last() > 3);
  }

  @Test
  @Tag("long")
  void tunesOnValidationExamplesAndRunsWithOtherSeeds() throws IOException {
    sweep(
        0,
        words(
            "'max-step': 20, aggregator: median, tune: {'learning-rate': [0, 0.1]}",
            "--processes",
            "1"));
    assertEquals(
        List.of("1001 0", "1001 0.1", "1 0.1"),
        SweepFile.read(folder.resolve("grid")).entries().stream()
            .map(entry -> entry.seed() + " " + entry.tuned().get("learning-rate"))
            .toList());
  }

  @Test
  @Tag("long")
  void givesUpAHostThatNeverAnswers() throws Exception {
    Outcome outcome =
        Outcome.of(
            OwnJvm.with(
                List.of("-Dgarrison.home=."),
                Sweep.class,
                words(
                    "'learning-rate': 0.001, aggregator: median",
                    "--on",
                    "ssh:far",
                    "--submit",
                    "false")));
    assertEquals(1, outcome.status());
    assertTrue(outcome.err().contains("giving up"), outcome.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aggregator: [median, medain]",
        "aggregator: bulyan",
        "aggregator: median, attack: 'little,zz:1'",
        "aggregator: median, seed: 1",
        "aggregator: median, 'checkpoint-dir': x",
        "aggregator: median, tables: '--worst atack'",
        "aggregator: median, tables: '--metric validated'",
        "aggregator: median, tune: {validation: 0}"
      })
  void aMistakeIsOneLineAndWritesNothing(String grid) throws IOException {
    assertEquals(1, sweep(2, words(grid)).err().lines().count());
    assertEquals(1, MoreFiles.listFiles(folder).size());
  }

  @Test
  void thePlanTellsPlacementsApartAndNamesWhatCannotBe() throws IOException {
    String plan =
        sweep(
                0,
                words(
                    "'max-step': 2, aggregator: median, attack: zero, cases: [{codec: 'top-k'}, {'nb-real-byz-workers': 5}, {'nb-workers': 15, 'nb-real-byz-workers': 3, assignment: groups, 'byzantine-placement': [random, worst]}]",
                    "--plan"))
            .out();
    assertTrue(plan.matches("(?s)4 runs\n( +1 cannot be[^\n]*\n){2} +2 new\n.*"), plan);
  }

  @Test
  @Tag("long")
  void aCaseHasFewerSeedsAndNodesHaveTheirOwnScore() throws IOException {
    String table =
        sweep(
                0,
                words(
                    "'max-step': 2, seeds: 2, tables: '--metric nodes', cases: [{trainer: 'peer-to-peer,graph:complete,spread:1', seeds: 1}, {trainer: 'peer-to-peer,graph:complete'}]",
                    "--processes",
                    "1",
                    "--as",
                    "csv"))
            .out();
    assertEquals(3, runs().size());
    String said =
        Files.readString(runs().get(0).folder().resolve(StoredRun.LOG))
            .replaceAll("(?s).*nodes: accuracy (\\S+).*", "$1");
    assertEquals(
        Double.parseDouble(said),
        Double.parseDouble(table.replaceAll("(?s).*spread:1\",1,([.\\d]+).*", "$1")),
        1e-3);
  }

  @Test
  @Tag("long")
  void aPartOfAGridIsTunedUnderAllAttacksAndCountsForTheWhole() throws IOException {
    String grid =
        "'max-step': 2, aggregator: [median, average], attack: [reverse, zero], tune: {lr: [0.1, 0.2]}";
    Outcome outcome =
        sweep(0, words(grid, "--processes", "1", "--where", "aggregator=median", "attack=zero"));
    assertTrue(outcome.out().contains("(aggregator=median, attack=zero)"), outcome.out());
    assertTrue(Files.exists(folder.resolve("grid-part")) && !Files.exists(folder.resolve("grid")));
    String part = outcome.err();
    assertTrue(part.contains("4 tuning runs\n") && part.contains("5 of 5 runs are done"), part);
    String whole = sweep(0, words(grid, "--plan")).out();
    assertTrue(whole.matches("(?s)8 tuning runs\n +4 already there\n +4 new\n.*"), whole);
    assertTrue(sweep(2, words("cases: {seeds: [1, 2]}")).err().contains("a count in a case"));
    String typo = sweep(2, words(grid, "--where", "attack=zer")).err();
    assertTrue(typo.contains("there are: reverse zero"), typo);
  }

  @Test
  @Tag("long")
  void theFirstSeedsAreAPartThatCountsForTheWhole() throws IOException {
    String grid = "'max-step': 2, aggregator: median, seeds: [7, 3, 5]";
    sweep(0, words(grid, "--processes", "1", "--seeds", "2"));
    SweepFile part = SweepFile.read(folder.resolve("grid-part"));
    assertEquals(List.of(7L, 3L), part.entries().stream().map(SweepFile.Entry::seed).toList());
    assertTrue(part.title().endsWith("(only 2 of 3 seeds)"), part.title());
    String whole = sweep(0, words(grid, "--plan")).out();
    assertTrue(whole.matches("(?s)3 runs\n +2 already there\n +1 new\n.*"), whole);
    String tooMany = sweep(2, words(grid, "--seeds", "4")).err();
    assertTrue(tooMany.contains("--seeds: expected at most the grid's 3"), tooMany);
  }

  @Test
  void tuningAcceptsEvaluationsByEpochsAlone() throws IOException {
    String grid =
        "'max-step': 2, aggregator: median, 'evaluation-epoch': 1, 'evaluation-period': -1,"
            + " tune: {lr: [0.1, 0.2]}";
    String plan = sweep(0, words(grid, "--plan")).out();
    assertTrue(plan.startsWith("2 tuning runs\n"), plan);
  }

  @Test
  void aTableOfARegressionsAccuracyIsRefusedBeforeTheRuns() throws IOException {
    String[] words = words("");
    Files.writeString(
        Path.of(words[0]),
        "{experiment: linreg, aggregator: average, 'nb-workers': 3, tables: '--metric best'}");
    assertTrue(sweep(2, words).err().contains("a regression has no accuracy"));
    assertEquals(1, MoreFiles.listFiles(folder).size());
  }
}
