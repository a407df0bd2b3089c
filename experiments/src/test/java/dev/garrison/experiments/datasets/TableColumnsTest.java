package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Columns and labels that would mislead if they were read plainly. */
class TableColumnsTest {
  @TempDir Path folder;

  /** The cells repeat in the column c, which stands between a number and a class. */
  private Path table(String cells) {
    List<String> all = Splitter.on(' ').splitToList(cells);
    return Tables.write(
        folder, "x,c,y", 60, k -> k * k + "," + all.get(k % all.size()) + "," + k % 7);
  }

  private float[] encoded(CsvTable table, String text) {
    float[] inputs = new float[table.schema().shape().features()];
    try (TableReader reader =
        TableReader.open(
            Tables.write(folder, text),
            Schema.parse(table.schema().toJson(), "s"),
            SchemaAnnotations.NONE,
            "",
            Optional.empty())) {
      assertEquals(1, reader.read(inputs, 1));
    }
    return inputs;
  }

  @ParameterizedTest
  @CsvSource({"0, 50", "0.3 0.30000000000000004, 0.31", "2024-01-31, 2025-01-31"})
  void aConstantColumnGivesZeroWhateverItHoldsLater(String cells, String later) {
    CsvTable table = Tables.read(table(cells), "");
    assertEquals(0, Tables.inputs(table.split().train())[1], 1e-20, "far below a float's rounding");
    assertEquals(0, encoded(table, "x,c~1," + later)[1], 1e-20);
    Tables.assertSays("are left out, whatever they hold later: c", table.notes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0.3", "Bonn"})
  void aConstantColumnGivesTheExamplesOfTheLiteralReading(String cell) {
    assertArrayEquals(
        Tables.inputs(Tables.read(table(cell), "reading:literal").split().train()),
        Tables.inputs(Tables.read(table(cell), "").split().train()),
        1e-15f,
        "the literal reading rounds the mean");
  }

  @Test
  void anyCellIsReadAsTheConstantWord() {
    CsvTable table = Tables.read(table("Bonn"), "");
    Path file = Tables.write(folder, table.split().train().annotations().toJson(table.schema()));
    SchemaAnnotations stored = SchemaAnnotations.read(file);
    float[] inputs = new float[2];
    try (ExampleEncoder encoder = new ExampleEncoder(Schema.read(file), stored);
        TableReader reader =
            TableReader.open(
                Tables.write(folder, "x,c~1,Rome"), table.schema(), stored, "", Optional.empty())) {
      assertEquals(1, reader.read(inputs, 1));
      assertEquals(1, inputs[1]);
      assertArrayEquals(inputs, encoder.encode(Map.of("x", 1, "c", "Rome")));
    }
  }

  @Test
  void aSchemasConstantThatVariesInOtherRowsIsNamed() {
    Path schema = Tables.write(folder, Tables.read(table("0"), "").schema().toJson());
    Tables.assertSays("vary here: c", Tables.read(table("180 240"), "schema:" + schema).notes());
  }

  @Test
  void theLiteralReadingKeepsAConstantColumnAndItsPredictionsWarn() {
    float[] inputs = new float[2];
    try (TableReader reader =
        TableReader.open(
            Tables.write(folder, "x,c~1,5"),
            Tables.read(table("0"), "reading:literal").schema(),
            SchemaAnnotations.NONE,
            "",
            Optional.empty())) {
      reader.read(inputs, 1);
      assertEquals(5, inputs[1]);
      Tables.assertSays("if it was constant in training", reader.notes());
    }
  }

  @Test
  void aWordThatIsSometimesMissingIsNoConstant() {
    assertEquals(1, encoded(Tables.read(table("yes "), "missing:mean"), "x,c~1,yes")[1]);
  }

  @Test
  void rowsWithoutALabelAreDroppedAndTheOthersFilledIn() {
    CsvTable table = Tables.read(Tables.write(folder, "x,y~1,a~,b~3,~4,a~6,b"), "missing:mean");
    assertEquals(4, table.split().train().size() + table.split().test().size());
    Tables.assertSays("1 of 5 rows are dropped for a missing label", table.notes());
  }

  @ParameterizedTest
  @CsvSource({
    "$5 $10 $20 free, y, category:c",
    "5% 10% none, y, category:c",
    "2024-01-31 2024-02-29 never, y, category:c",
    "01/05/2024 01/12/2024, y, category:c",
    "$5 €5, y, category:c",
    "yes no N/A, c, missing-values:()",
    "5% 10% 20% all, c, category:c"
  })
  void aColumnBecomesWordsOnlyOnRequest(String cells, String label, String remedy) {
    Path file = table(cells);
    Tables.assertRefuses(remedy, () -> Tables.read(file, "label:" + label));
    assertEquals(
        Tables.fingerprint(Tables.read(file, "reading:literal,label:" + label)),
        Tables.fingerprint(Tables.read(file, "label:" + label + "," + remedy)));
  }

  @Test
  void aWordInTheTestFileIsRefusedByItsLine() {
    Path test = Tables.write(folder, "d,c,y~2024-01-01,free,0");
    Path file = Tables.write(folder, "d,c,y~2024-01-01,$5,0~2024-01-02,$6,1");
    Tables.assertRefuses(
        "line 2: column c: expected a number in $", () -> Tables.read(file, "test-file:" + test));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5% 10%                | label:c      | say task:classification
          yes yes. no           | label:c      | "yes" and "yes." are different classes
          red ｒｅｄ blue        |              | are different categories
          1 2 5 9 -999          |              | -999 fills 12 of 60 rows
          1 2 5 9 -200          |              |
          1.5 2 5 9 -9999       | label:c      | counts as missing; number:c keeps it
          1 2 5 9 -1            |              |
          50 51 52 53 0         |              |
          """)
  void anotherReadingIsNamed(String cells, String arguments, String warning) {
    Tables.assertSays(warning, Tables.read(table(cells), arguments).notes());
  }

  @Test
  void aLabelOfManyWholeNumbersIsARegressionWithoutAWarning() {
    Path file = Tables.write(folder, "x,y", 78, k -> k * k + "," + k % 26);

    Tables.assertSays(null, Tables.read(file, "").notes());
  }

  @ParameterizedTest
  @CsvSource({"<=50K >50K, >50K.", "<=50K. >50K., >50K"})
  void aTestLabelMayDifferByAFinalPoint(String cells, String label) {
    CsvTable table =
        Tables.read(
            table(cells), "label:c,test-file:" + Tables.write(folder, "x,y,c~1,1," + label));
    assertEquals(1, table.split().test().target(0));
    assertEquals(1, table.notes().size());
    Tables.assertSays("differs only by a final point", table.notes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"day,y", ""})
  void theCalendarGivesWeekdayMonthAndHour(String header) {
    Path file =
        Tables.write(folder, header + "~2024-01-01 07:00,a~2024-02-03 23:00,b~2024-01-03 07:30,a");
    CsvTable table = Tables.read(file, "calendar:true,scale:false,test-file:" + file);
    // A Saturday in January at 23 o'clock
    float[] expected = {(float) (19_728 + 23 / 24.0), 0, 1, 0, 1, 0, 0, 1};
    assertArrayEquals(expected, encoded(table, header + "~2024-01-06 23:00,a"));
    assertArrayEquals(Tables.inputs(table.split().train()), Tables.inputs(table.split().test()));
    try (ExampleEncoder encoder = new ExampleEncoder(table.schema(), SchemaAnnotations.NONE)) {
      assertArrayEquals(
          expected, encoder.encode(Map.of(header.isEmpty() ? "0" : "day", 19_728 + 23 / 24.0)));
    }
    assertEquals(1, Tables.read(file, "").schema().shape().features());
  }

  @ParameterizedTest
  @CsvSource({
    "40 90, 90%, true",
    "40% 90%, 90, true",
    "$4 $9, €9, true",
    "$4 $9, 9, false",
    "40% 90%, 90%, false"
  })
  void unitsAreStoredAndCompared(String cells, String later, boolean warns) {
    CsvTable trained = Tables.read(table(cells), "");
    Path schema =
        Tables.write(folder, trained.split().train().annotations().toJson(trained.schema()));
    Path file = table(later);
    try (TableReader reader =
        TableReader.open(
            file,
            Schema.read(schema),
            SchemaAnnotations.read(schema),
            "accept:c",
            Optional.empty())) {
      reader.read(new float[200], 100);
      for (List<String> notes :
          List.of(
              reader.notes(),
              Tables.read(file, "schema:" + schema).notes(),
              Tables.read(table(cells), "test-file:" + file).notes())) {
        assertEquals(warns, notes.toString().contains("but the schema has"), notes::toString);
      }
    }
  }

  @Test
  void identifiersAreDroppedOnRequest() {
    Path file =
        Tables.write(
            folder, "who,user_id,x,y", 30, k -> "p" + k + "," + 7 * k + "," + k * k + "," + k % 2);
    assertEquals(
        List.of("who", "user_id"),
        ((TableInputs) Tables.read(file, "identifiers:drop").schema().inputs()).ignored());
  }

  @Test
  void otherFormatsAreNamed() {
    Tables.assertRefuses(
        "is JSON or JSON Lines",
        () -> Tables.read(Tables.write(folder, "{\"a\":1,\"y\":0}~{\"a\":2,\"y\":1}"), ""));
    Tables.assertRefuses(
        "other binary files", () -> Tables.read(Tables.write(folder, "ARROW1\0\0"), ""));
  }
}
