package dev.garrison.data.tables.reading;

import static dev.garrison.data.tables.Tables.assertRefuses;
import static dev.garrison.data.tables.Tables.assertSays;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads tables of five sources, A to E, whose rows follow each other. */
class SourceNotationTest {
  private static final int EACH = 60;
  private static final int ROWS = 5 * EACH;
  @TempDir private Path folder;

  private Path table(IntFunction<String> cell) {
    return table(EACH, cell);
  }

  private Path table(int each, IntFunction<String> cell) {
    return Tables.write(
        folder,
        "who,x,age,y",
        5 * each,
        row ->
            "%c,\"%s\",%d,%s"
                .formatted(
                    'A' + row / each, cell.apply(row), row % 47, row % 2 == 0 ? "no" : "yes"));
  }

  private static CsvTable read(Path file, String arguments) {
    return Tables.read(file, "source:who" + arguments);
  }

  private String schemaOf(Path file) throws IOException {
    return ",schema:"
        + Files.writeString(
            folder.resolve("schema.json"), Tables.read(file, "drop:who").schema().toJson());
  }

  private static String ph(int row) {
    return "7." + (300 + row % 97);
  }

  private static String date(int row, boolean monthFirst) {
    return LocalDate.of(2020, 3, 1)
        .plusDays(row % EACH)
        .format(DateTimeFormatter.ofPattern(monthFirst ? "MM/dd/yyyy" : "dd/MM/yyyy"));
  }

  private static String firstOfMonth(int row) {
    return "01/0" + (2 + row % 8) + "/2020";
  }

  /** Returns the column x in the training rows of some sources. */
  private static List<Double> values(CsvTable table, String names) {
    Dataset rows = table.split().train();
    RowSources sources = rows.rowSources().orElseThrow();
    return IntStream.range(0, rows.size())
        .filter(row -> names.contains(sources.names().get(sources.sourceOf(row))))
        .mapToObj(row -> rows.cells(row).orElseThrow()[0])
        .toList();
  }

  private static TableInputs inputs(CsvTable table) {
    return (TableInputs) table.schema().inputs();
  }

  private static List<SharedChoice> openTo(int f, CsvTable table) {
    return TableFindings.of(table.split().train()).orElseThrow().choicesOpenTo(f);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ph     | 7,4        | true
          ph     | 7,4        | false
          bill   | pending    | false
          bill   | €3.50      | false
          weight | pending    | false
          seen   | 03/25/2019 | true
          seen   | 03/25/2019 | false
          seen   | soon       | false
          """)
  void oneCellChangesNoOtherSourceAndIsTracedToItsOwn(String kind, String cell, boolean underSchema)
      throws IOException {
    IntFunction<String> usual =
        row ->
            switch (kind) {
              case "ph" -> ph(row);
              case "bill" -> "$" + (100 + row % 97) + ".05";
              case "weight" -> (50 + row % 97) + " kg";
              default -> date(row, false);
            };
    String arguments = underSchema ? schemaOf(table(usual)) : ",calendar:true";
    CsvTable clean = read(table(usual), arguments);
    for (int changed : List.of(0, ROWS - 1)) {
      String culprit = changed == 0 ? "A" : "E";
      String others = "ABCDE".replace(culprit, "");
      CsvTable spoilt = read(table(row -> row == changed ? cell : usual.apply(row)), arguments);
      assertEquals(values(clean, others), values(spoilt, others));
      assertEquals(inputs(clean).notation(), inputs(spoilt).notation());
      assertSays("source \"" + culprit + "\"", spoilt.notes());
      assertEquals(underSchema ? List.of() : List.of(SharedChoice.SCHEMA), openTo(1, spoilt));
    }
  }

  @Test
  void aSourceWithTheMonthFirstIsReadRightlyInTrainingTestsAndPredictions() throws IOException {
    // The last source begins beyond the first 1,000 rows, and with ambiguous dates
    int each = 5 * EACH;
    Path uniform = table(each, row -> date(row, false));
    Path mixed = table(each, row -> date(row, row >= 4 * each));
    CsvTable expected = read(uniform, ",test-file:" + uniform);
    CsvTable table = read(mixed, ",test-file:" + mixed);
    assertEquals(expected.schema(), table.schema());
    assertEquals(Tables.fingerprint(expected), Tables.fingerprint(table));
    assertSays("seen only in source \"E\"", table.notes());

    Path stored =
        Files.writeString(
            folder.resolve("stored.json"),
            table.split().train().annotations().toJson(table.schema()));
    float[] predicted = new float[2 * 5 * each];
    try (TableReader reader =
        TableReader.open(
            mixed, Schema.read(stored), SchemaAnnotations.read(stored), "", Optional.empty())) {
      reader.read(predicted, 5 * each);
    }
    assertArrayEquals(Tables.inputs(expected.split().test()), predicted);
    assertRefuses("(source \"E\"): column x", () -> read(mixed, ",date-order:day-first"));
  }

  @Test
  void theLatestRowsFollowEachSourcesOwnDates() {
    String arguments = ",drop:x,split:latest,split-by:x";
    assertEquals(
        Tables.fingerprint(read(table(row -> date(row, false)), arguments)),
        Tables.fingerprint(read(table(row -> date(row, row < EACH)), arguments)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 5})
  void aWholeFileInAnotherNotationThanItsSchemasIsReadRightly(int proving) throws IOException {
    IntFunction<String> cell = row -> row % EACH == 9 && row < proving * EACH ? "7.4" : ph(row);
    String schema = schemaOf(table(cell));
    CsvTable commas = read(table(row -> cell.apply(row).replace('.', ',')), schema);
    assertEquals(Tables.fingerprint(read(table(cell), schema)), Tables.fingerprint(commas));
    assertEquals(proving < 5 ? List.of(SharedChoice.DECIMAL_MARK) : List.of(), openTo(1, commas));
  }

  @Test
  void anAmbiguousSourceFollowsTheSchemaOrElseMostOthers() throws IOException {
    Path file =
        table(row ->
            row < EACH ? "01/02/2020" : row < 2 * EACH ? "2020-01-01" : date(row, row >= 3 * EACH));
    assertEquals(
        (double) LocalDate.of(2020, 1, 2).toEpochDay(), values(read(file, ""), "A").get(0));
    CsvTable bySchema = read(file, schemaOf(table(row -> date(row, false))));
    assertEquals((double) LocalDate.of(2020, 2, 1).toEpochDay(), values(bySchema, "A").get(0));
    assertSays("the other notation is seen in sources \"D\", \"E\"", bySchema.notes());
    assertEquals(List.of(SharedChoice.DATE_ORDER), openTo(1, bySchema));
  }

  @Test
  void oneSourceSettlesTheOthersDatesOnlyInAColumnThatTheUserNames() {
    Path file = table(row -> row == 0 ? "03/25/2019" : firstOfMonth(row));
    assertRefuses("may begin with the day or with the month", () -> read(file, ""));
    assertSays("if it means 2020-06-01, say date-order:day-first", read(file, ",date:x").notes());
  }

  @Test
  void aFloodOfWordsFromOneSourceRemovesNoColumn() {
    int each = 1050;
    CsvTable table =
        read(table(each, row -> "w" + (row < each ? row : row % 3)), ",identifiers:drop");
    assertEquals(
        List.of("w0", "w1", "w2"),
        ((Column.Categorical) inputs(table).columns().get(0)).categories());
    assertSays("except in source \"A\"", table.notes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"-999|from source \"C\"", "17250|line 122 (source \"C\")"})
  void aWarningAboutACellNamesItsSource(String cell, String warning) {
    assertSays(
        warning,
        read(table(row -> row == 2 * EACH ? cell : "1" + row % 50), ",split:random").notes());
  }

  @Test
  void aLargeSourceOfNumbersAmongDatesIsBlamedItself() {
    Path file =
        Tables.write(
            folder,
            "who,x,y",
            ROWS,
            row ->
                (row < EACH ? "s" + row % 3 + "," + date(row, false) : "large," + (43_000 + row))
                    + ","
                    + row % 2);
    assertRefuses("(source \"large\"): column x: expected a date", () -> read(file, ""));
  }

  @Test
  void theChoicesThatASchemaLeavesOpenAreRecorded() throws IOException {
    Path file = table(row -> row == 0 ? "é" : "w" + row % 3);
    String schema = schemaOf(file);
    assertEquals(List.of(), openTo(2, read(file, schema)));
    assertEquals(
        List.of(SharedChoice.NOTATION), openTo(1, read(file, schema + ",notation:whole-file")));
    assertEquals(
        List.of(SharedChoice.MERGED_GROUPS),
        openTo(1, read(file, schema + ",split:inputs,split-by:age")));
    Path swallowing = table(row -> row == 9 ? "w~B,w1,5,no~A,w" : "w1");
    assertEquals(List.of(SharedChoice.JOINED_ROWS), openTo(1, read(swallowing, schema)));
    Files.writeString(file, Files.readString(file), StandardCharsets.ISO_8859_1);
    assertRefuses("not text in UTF-8", () -> read(file, schema));
  }
}
