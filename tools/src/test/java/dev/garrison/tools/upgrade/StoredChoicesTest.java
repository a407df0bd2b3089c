package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.contents;
import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.runner.Main;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.tools.predict.Predict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs whose defence, rate, reading or sources 0.6.0 or 0.7.0 chose keep their results when
 * defaults change. Their gradients are computed in Java, so every processor gives the same
 * checksums.
 */
@Tag("gate")
class StoredChoicesTest {
  /** TensorFlow computes the scores, whose last bits depend on the processor. */
  private static final double LAST_BITS = 1e-6;

  @TempDir private Path folder;

  static Stream<String> runs() {
    List<String> names =
        List.of(
            "recommended",
            "balanced",
            "deltas",
            "text",
            "source",
            "short-source",
            "short-text",
            "mixed-notation",
            "ensemble");
    return Stream.of("93f77dac/", "1f7925a8/")
        .flatMap(release -> names.stream().map(release::concat));
  }

  @ParameterizedTest
  @MethodSource("runs")
  @ValueSource(strings = "1f7925a8/fallback")
  void aRunIsRepeatedToTheBitAndResumesAsUnderItsRelease(String name) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    Path repeated = folder.resolve("repeated");
    run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", repeated);
    assertEquals(checksums(run.original()), checksums(repeated));
    assertEquals(contents(run.original()), contents(run.dir()));

    run.again(0);
    String lastRow = Iterables.getLast(Files.readAllLines(run.dir().resolve("metrics.csv")));
    String checksum = Files.readString(Path.of(run.original() + ".checksum")).strip();
    assertEquals(checksum, lastRow.substring(lastRow.lastIndexOf(',') + 1));
    EvaluationLine expected =
        Iterables.getLast(EvaluationFile.read(Path.of(run.original() + ".resumed")));
    RunOutcome resumed = RunOutcome.read(run.dir());
    assertEquals(expected.step(), resumed.step());
    expected
        .metrics()
        .forEach((key, value) -> assertEquals(value, resumed.scores().get(key), LAST_BITS, key));
    assertEquals(outcome(run.original()).get("holdings"), outcome(run.dir()).get("holdings"));
    assertEquals(RunOutcome.read(run.original()).suspectedSources(), resumed.suspectedSources());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"93f77dac/source", "93f77dac/ensemble", "1f7925a8/source", "1f7925a8/ensemble"})
  void anOutcomeOfFormat2Or3IsReadWhole(String name) throws IOException {
    Path dir = StoredFolder.copy(name, folder).dir();
    RunOutcome outcome = RunOutcome.read(dir);
    assertEquals(List.of("C"), outcome.suspectedSources());
    JsonObject stored = outcome(dir);
    JsonObject read = JsonParser.parseString(outcome.toJson()).getAsJsonObject();
    // Only the file has the time, by which a reader notices that it is out of date.
    stored.remove("ended");
    read.remove("ended");
    stored.remove("format");
    read.remove("format");
    assertEquals(stored, read);
  }

  /** 0.6.0 left the condition out, and 0.7.0 stores it. */
  @ParameterizedTest
  @ValueSource(strings = {"93f77dac/mixed-notation", "1f7925a8/mixed-notation"})
  void anEnsembleBySourcePredictsWithItsCondition(String name) throws IOException {
    Path dir = StoredFolder.copy(name, folder).dir();
    String said =
        run(0, Predict.class, dir, "--input", "src/test/resources/releases/clinics.csv").err();
    assertTrue(said.contains("but only if in training no bad source has influenced"), said);
  }

  @Test
  void rowsWithoutTextGetTheAnswersOfTheStoredSecondModel() throws IOException {
    StoredFolder run = StoredFolder.copy("1f7925a8/fallback", folder);
    List<String> withoutText =
        Files.readAllLines(Path.of("src/test/resources/releases/orders.csv")).stream()
            .map(row -> row.replaceFirst("(,[^,]*){2}$", ""))
            .toList();
    Path input = Files.write(folder.resolve("without-text.csv"), withoutText);
    Path output = folder.resolve("predicted.csv");
    run(0, Predict.class, run.dir(), "--input", input, "--output", output);
    assertArrayEquals(
        lastColumn(Path.of(run.original() + ".predicted")), lastColumn(output), LAST_BITS);
    assertEquals(contents(run.original()), contents(run.dir()));
  }

  private static double[] lastColumn(Path table) throws IOException {
    return Files.readAllLines(table).stream()
        .skip(1)
        .mapToDouble(row -> Double.parseDouble(row.substring(row.lastIndexOf(',') + 1)))
        .toArray();
  }

  private static JsonObject outcome(Path dir) throws IOException {
    return JsonParser.parseString(Files.readString(dir.resolve(RunOutcome.FILE))).getAsJsonObject();
  }

  private static List<Object> checksums(Path dir) throws IOException {
    List<Object> checksums = new ArrayList<>();
    MetricsFile.read(dir.resolve("metrics.csv"), row -> checksums.add(row.checksum()));
    return checksums;
  }
}
