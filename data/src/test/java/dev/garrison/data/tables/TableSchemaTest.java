package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables under a schema, for training and for prediction. A tilde ends a line. */
class TableSchemaTest {
  private static final String JSON =
      """
      {
        "format": 1,
        "inputs": "table",
        "columns": [
          {"name": "net_pay", "kind": "number", "mean": 10.0, "deviation": 2.0, "fill": 0.0},
          {"name": "colour", "kind": "category", "categories": ["red", "blue"]}
        ],
        "label": {"name": "pet", "kind": "class", "classes": ["fox", "dog", "cat"]},
        "ignored": ["who"],
        "missing": "mean",
        "header": true,
        "decimal": "comma",
        "date-order": "auto"
      }
      """;
  private static final Schema SCHEMA = Schema.parse(JSON, "s");

  @TempDir Path folder;

  private CsvTable imposed(String text, String arguments) {
    Path file = Tables.write(folder, text);
    return Tables.read(
        file, "schema:%s,test-file:%s,%s".formatted(Tables.write(folder, JSON), file, arguments));
  }

  private float[] streamed(String text, Schema schema, String format) {
    try (TableReader reader =
        TableReader.open(
            Tables.write(folder, text), schema, SchemaAnnotations.NONE, format, Optional.empty())) {
      int width = schema.shape().features();
      float[] inputs = new float[2000 * width];
      return Arrays.copyOf(inputs, reader.read(inputs, 2000) * width);
    }
  }

  @Test
  void everyKindOfSchemaIsReadAsItWasWritten() {
    assertEquals(StoredFormat.marked(JSON, StoredFormat.SCHEMA.current()), SCHEMA.toJson());
    ImageInputs image =
        new ImageInputs(
            4,
            5,
            ImmutableList.of(new Scaling(0.1 + 0.2, 1e-7)),
            ImageInputs.Resize.CENTER_CROP,
            true);
    for (Schema schema :
        List.of(
            Schema.of(new DataShape(ImmutableList.of(2, 3), 4)),
            new Schema(image, new Label.Value("\"\\\n<é", new Scaling(-1e300, 3))))) {
      assertEquals(schema, Schema.parse(schema.toJson(), "s"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "format": 1 | "format": 8 | upgrade Garrison
          2.0         | 0           | columns[0]: deviation: expected more than 0, got 0.0 (line 5
          10.0        | NaN         | expected a number
          "fill": 0.0 | "fill": 1e99 | expected a finite number
          "fill"      | "file"      | unknown key
          "blue"      | "red"       | the category "red" occurs twice
          "dog"       | "fox"       | the class "fox" occurs twice
          "who"       | "colour"    | the column "colour" occurs twice
          "pet"       | "colour"    | is also among the other columns
          "number"    | "float"     | expected number, date, category or text
          "comma"     | ","         | expected one of auto, point, comma
          """)
  void aBadEditIsRefused(String before, String after, String message) {
    Tables.assertRefuses(message, () -> Schema.parse(JSON.replace(before, after), "s"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "red", "blue" | "blue", "red" | false
          10.0          | 10.000001     | false
          "fill": 0.0   | "fill": 1     | false
          fox           | owl           | false
          comma         | point         | true
          who           | id            | true
          """)
  void theDigestCoversWhatTheModelSees(String before, String after, boolean same) {
    assertEquals(
        same, SCHEMA.digest().equals(Schema.parse(JSON.replace(before, after), "s").digest()));
  }

  @Test
  void columnsAreMatchedByNameAndNothingIsLearnt() {
    CsvTable table =
        imposed(
            "Pet,extra,colour,Net Pay~Cat,1,blue,14~dog,2,green,", "label:from-schema,drop:who");
    assertEquals(SCHEMA, table.schema());
    assertArrayEquals(new float[] {2, 0, 1, -5, 0, 0}, Tables.inputs(table.split().train()));
    assertEquals(List.of(0, 1, 1), table.split().train().fingerprint().classSizes());
    Tables.assertSays("\"Cat\" as \"cat\"", table.notes());
    Tables.assertSays("left out: extra", table.notes());
    Tables.assertSays("\"green\" in line 3", table.notes());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "label:colour",
        "drop:colour",
        "category:net_pay",
        "scale:false",
        "task:regression",
        "missing-values:x"
      })
  void argumentsMayNotContradictIt(String argument) {
    Tables.assertRefuses(
        "contradicts the schema", () -> imposed("net_pay,colour,pet~1,red,cat", argument));
  }

  @Test
  void theFileDecidesItsDecimalMarkBeforeTheSchemaDoes() {
    assertEquals(745, streamed("colour;net_pay~red;1.500", SCHEMA, "")[0]);
    assertEquals(-4.25f, streamed("colour;net_pay~red;1.500~red;0.5", SCHEMA, "")[0]);
    assertEquals(-4.25f, streamed("colour;net_pay~red;1.500", SCHEMA, "decimal:point")[0]);
    Tables.assertRefuses(
        "line 1502: column net_pay: \"0.5\" contradicts",
        () -> streamed("colour;net_pay" + "~red;1.500".repeat(1500) + "~red;0.5", SCHEMA, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          colour,pay~red,1               | lacks the column net_pay
          colour,net_pay,colour~red,1,x  | occurs twice
          colour,net_pay~red,1~red,much  | line 3: column net_pay: expected a number
          colour,net_pay~red,1e300       | line 2: column net_pay: 1.0E300 is too large
          colour,net_pay~red,1~red,1,5   | line 3: expected 2 cells
          """)
  void aStreamStopsAtAMistake(String text, String message) {
    Tables.assertRefuses(message, () -> streamed(text, SCHEMA, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          colour,net_pay~~red,8                      | line 2 holds no example
          colour,net_pay~red,9~red,900               | line 3: column net_pay: "900" is more than 20 deviations
          colour,net_pay,who~red,9,"a~b"~red,50,c~~~ |
          """)
  void predictionsThatWouldMisleadAreNamed(String text, String warning) {
    try (TableReader reader =
        TableReader.open(
            Tables.write(folder, text), SCHEMA, SchemaAnnotations.NONE, "", Optional.empty())) {
      reader.read(new float[30], 10);
      Tables.assertSays(warning, reader.notes());
    }
  }

  @Test
  void withoutAHeaderPositionsCountWithOrWithoutTheLabel() {
    Schema schema =
        Tables.read(Tables.write(folder, "1,a,2~3,b,4"), "label:1,scale:false").schema();
    assertArrayEquals(new float[] {5, 6}, streamed("5,,6", schema, ""));
    assertArrayEquals(new float[] {5, 6}, streamed("5,6", schema, ""));
    Tables.assertRefuses("has 4 columns", () -> streamed("5,6,7,8", schema, ""));
    Tables.assertRefuses("has 1 column", () -> streamed("5~5,6~7,8", schema, ""));
  }

  @Test
  void oneColumnIsEnough() {
    Schema schema = Tables.read(Tables.write(folder, "net pay,y~2,a~2,b"), "scale:false").schema();
    assertArrayEquals(new float[] {5, 2, 1500}, streamed("net pay~5~\"\"~1 500", schema, ""));
    assertArrayEquals(new float[] {1500}, streamed("net pay~1 500", schema, ""));
    assertArrayEquals(new float[0], streamed("net pay~", schema, ""));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1500})
  void aRowOfEmptyCellsIsAnExampleWhereverItStands(int before) {
    String rows = "~red,9".repeat(before) + "~,~,~red,8~,";
    Path file = Tables.write(folder, "Payroll,~,~colour,net_pay" + rows);
    int width = SCHEMA.shape().features();
    float[] inputs = new float[(before + 5) * width];
    try (TableReader reader =
        TableReader.open(file, SCHEMA, SchemaAnnotations.NONE, "", Optional.empty())) {
      assertEquals(before + 4, reader.read(inputs, before + 5));
    }
    assertArrayEquals(
        streamed("colour,net_pay~NA,NA~NA,NA~red,8~NA,NA", SCHEMA, ""),
        Arrays.copyOfRange(inputs, before * width, (before + 4) * width));
  }
}
