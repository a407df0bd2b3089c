package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.core.UserException;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.Main;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.tools.evaluate.Evaluate;
import dev.garrison.tools.predict.Predict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stored models of tables that a new run reads otherwise: with a key, units, Windows-1252, an
 * earlier encoding of text, or a manifest.
 */
class StoredTablesTest {
  private static final String RELEASES = "src/test/resources/releases/";

  /** Another processor may give other last bits. */
  private static final double LAST_BITS = 2e-6;

  @TempDir private Path folder;

  private static double loss(Path eval) throws IOException {
    return Iterables.getLast(EvaluationFile.read(eval)).metrics().get(EvaluationLine.LOSS);
  }

  private static List<String> cells(String line) {
    return Splitter.on(',').splitToList(line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "14c95fac/table",
        "14c95fac/windows",
        "14c95fac/dates-as-words",
        "14c95fac/short-words",
        "14c95fac/contacts",
        "14c95fac/literal",
        "14c95fac/text",
        "14c95fac/sharded",
        "14c95fac/short",
        "93f77dac/text",
        "93f77dac/short-text",
        "49a17966/short"
      })
  @Tag("gate")
  void aModelScoresAndResumesAsItDid(String name) throws IOException {
    StoredFolder stored = StoredFolder.copy(name, folder);
    Path scores = folder.resolve("scores.csv");
    run(0, Evaluate.class, "--model-dir", stored.dir(), "--csv", scores);
    // The file has four decimals.
    assertEquals(
        loss(stored.dir().resolve("eval")),
        Double.parseDouble(cells(Iterables.getLast(Files.readAllLines(scores))).get(1)),
        1e-4);

    stored.again(0);
    assertEquals(
        loss(Path.of(stored.original() + ".resumed")),
        loss(stored.dir().resolve("eval")),
        LAST_BITS);
    assertEquals(
        Schema.read(stored.original().resolve(Schema.FILE_NAME)),
        Schema.read(stored.dir().resolve(Schema.FILE_NAME)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"revision:2", "text-revision:1", "reading:literal", "notation:whole-file"})
  void aNewRunIsRefusedAnEarlierReading(String argument) {
    String data = "csv,file:%sparcels.csv,label:late,%s".formatted(RELEASES, argument);
    String error =
        run(
                2,
                Main.class,
                "--dataset",
                data,
                "--nb-workers",
                3,
                "--f",
                1,
                "--checkpoint-dir",
                folder.resolve("run"))
            .err();
    assertTrue(error.contains(argument) && error.contains("leave the argument out"), error);
  }

  @Test
  void soAreFilesOfOptionsGridsAndPrograms() throws IOException {
    String data = "csv,file:%sparcels.csv,label:late,reading:literal".formatted(RELEASES);
    String options = "{'experiment': '%s', 'nb-workers': 3, 'aggregator': 'median', 'max-step': 1}";
    Path file = Files.writeString(folder.resolve("run-options.json"), options.formatted(data));
    List<String> errors =
        List.of(
            run(2, Main.class, "--config", file, "--checkpoint-dir", "-").err(),
            run(2, Sweep.class, file, "--dir", folder.resolve("sweeps")).err(),
            assertThrows(
                    UserException.class,
                    () -> RunConfig.builder().option("experiment", data).build())
                .getMessage());
    for (String error : errors) {
      assertTrue(error.contains("reading:literal is only for stored runs"), error);
    }
  }

  @Test
  @Tag("gate")
  void aRunIsResumedTwiceUnderItsFirstCommand() throws IOException {
    for (String name : List.of("dates-as-words", "literal", "na-class", "arrays", "rehearsal")) {
      StoredFolder stored = StoredFolder.copy("14c95fac/" + name, folder);
      stored.again(0);
      stored.again(0);
      assertEquals(4, SavedRun.read(stored.dir()).json().get("first-step").getAsInt(), name);
    }
  }

  @Test
  void aRunThatLearntFromAddressesResumesWithOneReadingOfItsTable() throws IOException {
    String said = StoredFolder.copy("14c95fac/contacts", folder).again(0).err();
    assertEquals(1, said.lines().filter(line -> line.contains(" test rows; ")).count(), said);
    assertFalse(said.contains("keeps its schema") || said.contains("is left out"), said);
  }

  @Test
  void anInputInAnotherEncodingIsRefusedWithTheOptionThatNamesIt() throws IOException {
    Path model = StoredFolder.copy("14c95fac/windows", folder).dir();
    String error = run(2, Predict.class, model, "--input", RELEASES + "towns.csv").err();
    assertTrue(error.contains("not text in UTF-8") && error.contains("--table encoding:"), error);
  }
}
