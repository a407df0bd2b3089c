package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.LoggedWarnings;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.shards.ManifestMaker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the lines that a user sees, on each path that reads a table. */
class TableWarningsTest {
  @TempDir private Path folder;
  private final Random random = new Random(1);

  private static List<String> logged(Runnable reading) {
    try (LoggedWarnings log = new LoggedWarnings()) {
      reading.run();
      return log.lines();
    }
  }

  private static String only(String part, List<String> lines) {
    return Iterables.getOnlyElement(lines.stream().filter(line -> line.contains(part)).toList());
  }

  private static String cells(int count, IntFunction<Object> cell) {
    return IntStream.range(0, count)
        .mapToObj(k -> cell.apply(k) + ",")
        .collect(Collectors.joining());
  }

  private Path table(int columns, IntFunction<Object> cellOfRow) {
    return Tables.write(
        folder,
        cells(columns, k -> "c" + k) + "x,y",
        60,
        row ->
            cells(columns, k -> cellOfRow.apply(row))
                + random.nextInt(900)
                + ","
                + random.nextBoolean());
  }

  private static void predict(Path file, Schema schema) {
    String accept = "accept:" + String.join("+", ((TableInputs) schema.inputs()).names());
    try (TableReader reader =
        TableReader.open(file, schema, SchemaAnnotations.NONE, accept, Optional.empty())) {
      reader.read(new float[1000 * ((TableInputs) schema.inputs()).width()], 1000);
    }
  }

  /**
   * Returns the ways to read a file: for training, under a schema, for predictions and as shards.
   */
  private List<Runnable> readings(Path file, Path clean) throws IOException {
    Schema schema = Tables.read(clean, "").schema();
    Path stored =
        Files.writeString(Files.createTempFile(folder, "schema", ".json"), schema.toJson());
    Path shards = Files.createTempDirectory(folder, "shards");
    Files.copy(file, shards.resolve("a.csv"));
    Files.copy(file, shards.resolve("b.csv"));
    return List.of(
        () -> Tables.read(file, ""),
        () -> Tables.read(file, "schema:" + stored),
        () -> predict(file, schema),
        () -> ManifestMaker.of(PluginSpec.parse("csv,label:y,file:" + shards)));
  }

  @Test
  void aKeyAmongShardsGetsARemedyThatShardsAllow() throws IOException {
    Path shards = Files.createDirectory(folder.resolve("shards"));
    Tables.write(
        shards,
        "patient_id,x,y",
        200,
        row -> "P" + row / 5 + "," + random.nextDouble() + "," + row % 2);
    List<String> lines =
        logged(() -> ManifestMaker.of(PluginSpec.parse("csv,label:y,file:" + shards)));
    Tables.assertSays("test on a file that has other values of it than the training rows", lines);
  }

  @Test
  void aStudyWithPlaceholdersInManyColumnsGetsTwoLinesWithTheLeakFirst() {
    Path file =
        Tables.write(
            folder,
            cells(120, k -> "score" + k) + "subtype,ill",
            200,
            row ->
                cells(120, k -> row == k || random.nextInt(20) == 0 ? -9999 : random.nextInt(30))
                    + (row % 7 == 0 ? -9999 : row % 2 * (1 + random.nextInt(3)))
                    + ","
                    + row % 2);
    List<String> lines = logged(() -> Tables.read(file, "isolated:true"));
    assertEquals(2, lines.size(), lines::toString);
    Tables.assertSays(
        "column subtype alone nearly gives the label wherever it is known", lines.subList(0, 1));
    Tables.assertSays(
        "score10 and 110 more); if it stands for a missing value, say missing-values:-9999 and",
        lines);
    List<String> report =
        TableFindings.of(Tables.read(file, "isolated:true").split().train())
            .orElseThrow()
            .warnings();
    assertEquals(
        1 + 121, only("column subtype: -9999 fills 29 of 200 rows", report).lines().count());
    assertEquals(lines.subList(0, 1), logged(() -> Tables.read(file, "")));
  }

  @Test
  @Tag("gate")
  void moreColumnsWithOneFaultAddNoLineOnAnyPath() throws IOException {
    List<IntFunction<Object>> faults =
        List.of(
            k -> k % 5 == 0 ? -999 : k,
            k -> k == 5 ? 1_000_000 : k * 7 % 50,
            k -> "00" + k % 7,
            k -> k % 2 == 0 ? k + "%" : k,
            k -> k % 2 == 0 ? "1.52" + k % 9 : k,
            k -> 5000 + k);
    for (IntFunction<Object> fault : faults) {
      assertSameLineCounts(fault, k -> k * 7 % 50);
    }
    assertSameLineCounts(k -> k % 2 == 0 ? "Yes" : "yes", k -> "w" + k % 3);
    assertSameLineCounts(k -> "1/" + (13 + k % 9) + "/24", k -> "2024-01-1" + k % 9);
    assertSameLineCounts(
        k -> "2024-01-1" + k % 9 + "T10:00" + (k % 2 == 0 ? "+02:00" : ""),
        k -> "2024-01-1" + k % 9);
  }

  private void assertSameLineCounts(IntFunction<Object> fault, IntFunction<Object> clean)
      throws IOException {
    List<List<Integer>> counts = new ArrayList<>();
    for (int columns : new int[] {1, 4}) {
      random.setSeed(1);
      counts.add(
          readings(table(columns, fault), table(columns, clean)).stream()
              .map(reading -> logged(reading).size())
              .toList());
    }
    assertTrue(counts.get(0).get(0) + counts.get(0).get(2) > 0);
    assertEquals(counts.get(0), counts.get(1), "cells like " + fault.apply(0));
  }

  @Test
  void aRefusalNamesAllColumnsOnEveryPath() throws IOException {
    Path file =
        Tables.write(
            folder,
            "c0,c1,c2,x,y",
            60,
            row ->
                cells(4, k -> k < 3 && row == 10 + 20 * k ? "n/k" : random.nextInt(99))
                    + random.nextBoolean());
    for (Runnable reading : readings(file, table(3, k -> k % 9))) {
      Tables.assertRefuses(
          "line 12: column c0: expected a number, got \"n/k\" (likewise columns c1, c2);", reading);
    }
  }

  @Test
  void aRefusalNamesEachCause() {
    Path file = Tables.write(folder, "a,b,y~1,2,u~x,3,v~4,,u~5,6~7,8,v");
    Tables.assertRefuses(
        "; also, line 4: column b: is empty; fill it in, or say missing:mean or missing:drop; also, line 5: expected 3 cells",
        () -> Tables.read(file, ""));
  }

  @Test
  void aSecondHeaderIsNamedOnEveryPath() throws IOException {
    for (String header : List.of("x,c0,y", "C0,X,Y", "c0,x,y,z")) {
      Path file =
          Tables.write(
              folder,
              "c0,x,y",
              60,
              k ->
                  k == 30 ? header : cells(2, column -> random.nextInt(99)) + random.nextBoolean());
      for (Runnable reading : readings(file, table(1, k -> k % 9))) {
        String message = assertThrows(UserException.class, reading::run).getMessage();
        assertTrue(message.contains("line 32 looks like a second header"), message);
        assertFalse(message.contains("category:"), message);
      }
    }
  }

  @Test
  void aSecondHeaderAmongWordsGetsAWarning() {
    Path file =
        Tables.write(folder, "size,hue,y~big,red,u~low,tan,v~hue,size,y~red,low,u~tan,big,v");
    Tables.assertSays(
        "line 4 looks like a second header", logged(() -> Tables.read(file, "label:y")));
  }

  @Test
  void rowsBetweenStrayQuotesAreCountedOnEveryPath() throws IOException {
    for (String separator : List.of("\t", ",", "; ")) {
      for (int end : new int[] {11, 40}) {
        Path file =
            Tables.write(
                folder,
                String.join(separator, "x", "c0", "y"),
                60,
                k ->
                    random.nextInt(900)
                        + separator
                        + (k == 10 ? "\"Best screen" : k == end ? "screen 24\"" : "w" + k % 3)
                        + separator
                        + random.nextBoolean());
        for (Runnable reading : readings(file, table(1, k -> "w" + k % 3))) {
          String line = only("quotation marks", logged(reading));
          assertTrue(
              line.contains("lines 12 to " + (end + 2))
                  && line.contains("loses " + (end - 10) + " row"),
              line);
        }
      }
    }
  }

  @Test
  void aTextOfSeveralLinesIsNeitherLostRowsNorAGap() {
    for (String text :
        List.of("ends with a break~", "~~begins", "Hello,~thanks", "Well, no~sorry", "a\r~b\r~")) {
      Path file =
          Tables.write(
              folder, "text,y", 30, k -> (k == 9 ? '"' + text + '"' : "w" + k % 3) + "," + k % 2);
      Schema schema = Tables.read(file, "label:y,test-file:" + file).schema();
      assertEquals(List.of(), logged(() -> predict(file, schema)), text);
    }
  }
}
