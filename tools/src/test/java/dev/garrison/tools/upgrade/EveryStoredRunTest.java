package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.contents;
import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.RunChange;
import dev.garrison.runner.Main;
import dev.garrison.runner.cli.ResumedRun;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.training.EarlyCheck;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Release;
import dev.garrison.tools.evaluate.Evaluate;
import dev.garrison.tools.export.Export;
import dev.garrison.tools.predict.Predict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tensorflow.SavedModelBundle;

/** Walks the stored runs of all releases, so that a new fixture is tested without being named. */
class EveryStoredRunTest {
  private static final Path RELEASES = Path.of("src/test/resources/releases");

  /** Another processor may give other last bits. */
  private static final double LAST_BITS = 1e-5;

  @TempDir private Path folder;

  private static List<Path> runs(int depth) throws IOException {
    try (Stream<Path> files = Files.walk(RELEASES, depth)) {
      return files
          .filter(file -> file.endsWith(SavedRun.FILE))
          .map(Path::getParent)
          .sorted()
          .toList();
    }
  }

  /** The runs that one command made. Those of sweeps, studies and sites have their own tests. */
  static List<String> ofCommands() throws IOException {
    return runs(3).stream().map(dir -> RELEASES.relativize(dir).toString()).toList();
  }

  static List<String> withPredictions() throws IOException {
    return ofCommands().stream()
        .filter(name -> Files.exists(RELEASES.resolve(name + ".predicted")))
        .toList();
  }

  static List<String> resumedByTheLatestRelease() throws IOException {
    return ofCommands().stream()
        .filter(name -> name.startsWith(Release.latest().commit()))
        .filter(name -> Files.exists(RELEASES.resolve(name + ".resumed")))
        .toList();
  }

  @Test
  void opensWithOptionsThatThisReleaseTakes() throws IOException {
    List<Path> runs = runs(Integer.MAX_VALUE);
    assertTrue(runs.size() >= 99, runs::toString);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      for (Path dir : runs) {
        RunConfig config =
            RunConfig.of(SavedRun.read(dir).options(registry).with("checkpoint-dir", dir));
        String options = config.options().toJson().toString();
        assertFalse(options.matches(".*(solver|generator|fair|retarget):.*"), options);
        assertEquals(List.of(), RunOutcome.read(dir).problems(), dir::toString);
        if (!config.options().has("plugins")) {
          // The deployer's check refuses nothing that has run
          EarlyCheck.of(config);
        }
        ResumedRun resumed = new ResumedRun(dir);
        assertEquals(config.cluster().isPresent(), resumed.cluster().isPresent(), dir::toString);
        assertTrue(resumed.options(OptionValues.none()).has("until-step"), dir::toString);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("withPredictions")
  @Tag("gate")
  void predictsAsItsReleaseDid(String name) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    Path output = folder.resolve("predicted.csv");
    String table = name.endsWith("/windows") ? "encoding:windows-1252" : "separator:auto";
    run(0, Predict.class, run.dir(), "--input", input(name), "--table", table, "--output", output);
    if (!name.endsWith("/ensemble")) {
      Path export = folder.resolve("exported");
      run(0, Export.class, run.dir(), export);
      try (SavedModelBundle bundle = SavedModelBundle.load(export.toString(), "serve")) {
        assertTrue(bundle.metaGraphDef().containsSignatureDef("raw"));
      }
    }
    assertPredictions(name, output);
  }

  @Test
  @Tag("gate")
  void anExportWithDigestsPredictsAsItsRunDidAndIsRefusedOnceEdited() throws IOException {
    StoredFolder export = StoredFolder.copy("1c6281ef/export", folder);
    String name = "1c6281ef/guessed-placeholder";
    Path output = folder.resolve("predicted.csv");
    run(0, Predict.class, export.dir(), "--input", input(name), "--output", output);
    assertPredictions(name, output);
    assertEquals(contents(export.original()), contents(export.dir()));

    Path schema = export.dir().resolve("schema.json");
    Files.writeString(schema, Files.readString(schema).replace("\"mean\": 7.", "\"mean\": 8."));
    Path other = folder.resolve("other.csv");
    String said =
        run(2, Predict.class, export.dir(), "--input", input(name), "--output", other).err();
    assertTrue(said.contains("schema.json: is damaged or was edited"), said);
  }

  private static void assertPredictions(String name, Path output) throws IOException {
    Splitter cells = Splitter.onPattern("[,\n]");
    List<String> then = cells.splitToList(Files.readString(RELEASES.resolve(name + ".predicted")));
    List<String> now = cells.splitToList(Files.readString(output));
    assertEquals(then.size(), now.size());
    for (int i = 0; i < then.size(); i++) {
      Double number = Doubles.tryParse(then.get(i));
      if (number == null) {
        assertEquals(then.get(i), now.get(i));
      } else {
        // The last bit of a float near 100 is worth more than that of a probability
        double slack = Math.max(LAST_BITS, 4 * Math.ulp(number.floatValue()));
        assertEquals(number, Double.parseDouble(now.get(i)), slack);
      }
    }
  }

  /** Returns the table that {@code make.sh} gave to the release. */
  private Path input(String name) throws IOException {
    if (name.equals("92ac3638/table")) {
      return RELEASES.resolve("units.csv");
    } else if (name.endsWith("/short")) {
      return RELEASES.resolve("shards/0.csv");
    } else if (name.endsWith("/fallback")) {
      List<String> lines =
          Files.readAllLines(RELEASES.resolve("orders.csv")).stream()
              .map(line -> line.replaceFirst("^([^,]*,[^,]*),.*", "$1"))
              .toList();
      return Files.write(folder.resolve("without-text.csv"), lines);
    }
    return Path.of(
        RunConfig.experiment(SavedRun.read(RELEASES.resolve(name)).options()).args().get("file"));
  }

  @ParameterizedTest
  @MethodSource("ofCommands")
  @Tag("gate")
  void scoresAsBeforeAndResumesByItsFolderAlone(String name) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    Path dir = run.dir();
    EvaluationLine last = Iterables.getLast(EvaluationFile.read(dir.resolve("eval")));
    // Evaluation needs one model, and examples that no site keeps to itself
    if (!name.matches(".*/(rehearsal|ensemble|mixed-notation)")) {
      assertScoresAsBefore(dir, last);
    }
    assertEquals(contents(run.original()), contents(dir));
    if (SavedRun.read(dir).options().has("server") || SavedRun.read(dir).options().has("client")) {
      // The nodes of a cluster's run are gone
      return;
    }

    run(0, Main.class, "--from", dir, "--checkpoint-dir", dir);

    SavedRun resumed = SavedRun.read(dir);
    assertEquals(StoredFormat.RUN.current(), resumed.format());
    assertEquals(last.step(), resumed.json().get("first-step").getAsLong());
    assertEquals(List.of(), resumed.get(RunChange::all));
    assertFalse(resumed.identity().toString().contains("\"class\""));
    assertTrue(Iterables.getLast(EvaluationFile.read(dir.resolve("eval"))).step() > last.step());
  }

  @ParameterizedTest
  @MethodSource("resumedByTheLatestRelease")
  @Tag("gate")
  void resumesUnderItsCommandAsTheLatestReleaseDid(String name) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    run.again(0);
    assertEquals(
        loss(RELEASES.resolve(name + ".resumed")), loss(run.dir().resolve("eval")), LAST_BITS);
  }

  @Test
  @Tag("gate")
  void aColluderKeepsItsEarlierWeightThroughASecondResume() throws IOException {
    String name = "1c6281ef/weighted";
    Path dir = StoredFolder.copy(name, folder).dir();
    for (int step : List.of(3, 4)) {
      run(0, Main.class, "--from", dir, "--checkpoint-dir", dir, "--until-step", step);
    }
    assertEquals(loss(RELEASES.resolve(name + ".resumed")), loss(dir.resolve("eval")), LAST_BITS);
  }

  private void assertScoresAsBefore(Path dir, EvaluationLine last) throws IOException {
    Path scores = folder.resolve("scores.csv");
    run(0, Evaluate.class, "--model-dir", dir, "--csv", scores);
    List<String> lines = Files.readAllLines(scores);
    int column = Splitter.on(',').splitToList(lines.get(0)).indexOf(EvaluationLine.LOSS);
    assertEquals(
        last.metrics().get(EvaluationLine.LOSS),
        Double.parseDouble(Splitter.on(',').splitToList(Iterables.getLast(lines)).get(column)),
        1e-4);
  }

  private static double loss(Path eval) throws IOException {
    return Iterables.getLast(EvaluationFile.read(eval)).metrics().get(EvaluationLine.LOSS);
  }
}
