package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.PrivateTable;
import dev.garrison.experiments.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ways in which one row changes what pandas, Arrow and NumPy write for the others. */
class PrivateExportsTest extends SiteTables {
  private static final Path FILES = Path.of("src/test/resources/formats");

  private static List<String> read(Path file, Path schema, String... arguments) {
    PrivateExamples read = PrivateExamples.read(data(file, arguments), Optional.empty(), schema);
    assertTrue(read.usableTrainingRows() > 0);
    return rows(read.data().train());
  }

  private Path byPosition() throws IOException {
    return write(
        "bare.json",
        "{format: 1, inputs: table, header: false, ignored: ['1', '3'], columns: [{name: '0', kind: number}], label: {name: '2', kind: class, classes: [no, yes]}}");
  }

  @Test
  void eachRowOfAMergedCellHasItsValue() throws IOException {
    Path file = FILES.resolve("merged.xlsx");
    assertEquals(read(file, schema(), "sheet:plain"), read(file, schema(), "sheet:merged"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {"3!3,0", "1.5!1,5", "Infinity!inf", "-Inf!-inf", "09:30!09:30:00", "9:30!09:30:00"})
  void noSchemaTellsTwoSpellingsApart(String one, String other) throws IOException {
    Path schema =
        write(
            "both.json",
            Files.readString(schema()).replace("[0, 1]", "['%s', '%s']".formatted(one, other)));
    String row = other.contains(",") ? "#;#;no" : "50;#;no";
    assertEquals(
        read(table("one.csv", "age;sex;ill", 20, k -> row.replace("#", one)), schema),
        read(table("other.csv", "age;sex;ill", 20, k -> row.replace("#", other)), schema));
  }

  /** What the member hears before the site dials. */
  private static String warnings(Path file, String... arguments) {
    SiteTableArguments given =
        PrivateExamples.checked(data(file, arguments), Optional.empty())
            .spec()
            .bind(SiteTableArguments.class);
    StringBuilder lines = new StringBuilder();
    PrivateTable.check(
        given.request(),
        given.further(),
        new PrivateTable.Terms(Optional.empty(), false, false),
        lines::append);
    return lines.toString();
  }

  private Path schemaWith(String column) throws IOException {
    return write("with.json", Files.readString(schema()).replace("name: age", "name: " + column));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "50,5!1,125!1,125!decimal:point!give decimal:comma",
        "50!1,52!1,526!decimal:point!give decimal:comma",
        "50!1.5!1.125!decimal:comma!has decimal points"
      })
  void unclearMarksAreRefusedOnlyInAColumnThatIsUsed(
      String age, String rare, String usual, String mark, String problem) throws IOException {
    Path file =
        table(
            "fees.csv", "age;sex;ill;fee", 30, k -> age + ";0;no;" + (k % 10 == 0 ? rare : usual));
    assertTrue(warnings(file, mark).contains("a schema that uses it is refused"));
    assertEquals(read(file, schema(), mark, "drop:fee"), read(file, schema(), mark));
    Path used = schemaWith("fee");
    assertRefused(problem, () -> read(file, used, mark));
  }

  @ParameterizedTest
  @CsvSource({
    "0.12345, ?, words stand",
    "2024-03-01, unknown, words stand",
    "0.0999755859375, 0.1, widened",
    "0.099975586, 0.1, widened",
    "123456792.0, 0.1, widened",
    "123456789012345678, none, words stand",
    "0.12345, NA, ''",
    "3, many, ''",
    "30.0625, 1, ''",
    "123456789, 1, ''"
  })
  void aTypeThatOneRowMayHaveChangedGetsAWarning(String usual, String odd, String warning)
      throws IOException {
    Path file = table("types.csv", "dose,ill", 20, k -> (k == 9 ? odd : usual) + ",no");
    String said = warnings(file);
    assertTrue(warning.isEmpty() ? said.isEmpty() : said.contains(warning), said);
    assertEquals("", warnings(file, "drop:dose"));
  }

  @Test
  void binsLoneCellsAndRowNumbersWithGapsGetAWarning() throws IOException {
    String said =
        warnings(
            table(
                "derived.csv",
                "Obs;band;rare;ill",
                20,
                k -> 3 * k + ";(0.25, 1.5];" + (k == 9 ? "x" : "") + ";no"));
    for (String part :
        List.of("Obs: may number", "band: these look like the bins", "rare: only one row")) {
      assertTrue(said.contains(part), said);
    }
  }

  @Test
  void durationsAndIndicatorsGetAWarning() throws IOException {
    assertTrue(warnings(FILES.resolve("durations.parquet")).contains("column stay: durations"));
    Path file =
        table(
            "wards.csv",
            "ward_a,ward_b,has_x,has_y",
            20,
            k -> k == 9 ? "False,True,1,1" : "True,False,0,1");
    assertTrue(warnings(file).contains("columns ward_a, ward_b: these"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30, 300})
  void noPersonDecidesTheSeparator(int visits) throws IOException {
    Path file =
        table(
            "visits.csv",
            "patient,age,sex,ill,a;b",
            visits + 30,
            k -> k < visits ? "x,50,0,no,u;v" : k + "," + patient(k) + ",w");
    assertEquals(
        31,
        PrivateExamples.read(
                data(file, "test-file:" + patients(9)), Optional.of("patient"), schema())
            .units()
            .count());
  }

  @Test
  void aSheetWithoutAHeaderMayHaveShortRows() throws IOException {
    Path schema =
        write(
            "short.json",
            "{format: 1, inputs: table, header: false, missing: mean, columns: [{name: '1', kind: number}, {name: '2', kind: number}], label: {name: '0', kind: number}}");
    Path text =
        table(
            "short.csv",
            "0.5,100,",
            11,
            k -> (k + 1.5) + "," + (k + 101) + "," + (k % 2 == 0 ? k + 201 : ""));
    assertEquals(read(text, schema, "header:false"), read(FILES.resolve("short.xlsx"), schema));
    // From its second row on, the sheet begins with a full row
    assertEquals("", warnings(FILES.resolve("short.xlsx"), "skip-lines:1", "drop:1"));
  }

  @Test
  void aScoreMayBeNamedIndexUnlessItCountsUp() throws IOException {
    Path schema = schemaWith("index");
    Path scores = table("scores.csv", "index,sex,ill", 30, k -> k * 3 % 7 + ",0,no");
    assertEquals(read(scores, schema, "number:index"), read(scores, schema));
    assertTrue(warnings(scores).contains("may number the rows"));
    Path joined = table("joined.csv", "index,sex,ill", 30, k -> k % 7 + ",0,no");
    assertRefused("row numbers", () -> read(joined, schema));
  }

  @Test
  void listsBesideThousandsAreNoDecimalCommas() throws IOException {
    Path file =
        table("lists.csv", "age,sex,ill,codes,fee", 30, k -> patient(k) + ",\"1,2\",\"1,200\"");
    assertEquals(read(patients(30), schema()), read(file, schema()));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 11, 25})
  void aSchemaWithoutNamesCannotCountTheSemicolonsInNotes(int notes) throws IOException {
    Path file =
        table("notes.csv", "age,sex,ill,note", 30, k -> patient(k) + (k < notes ? ",a;b" : ","));
    Path plain = table("plain.csv", "age,sex,ill,note", 30, k -> patient(k) + ",");
    assertEquals(read(plain, byPosition()), read(file, byPosition()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"Unnamed: 0\"", "index.1", "index_x"})
  void anIndexIsKnownAfterQuotingAndMerging(String name) throws IOException {
    Path file = table("index.csv", name + ",sex,ill,age", 30, k -> k + ",0,no,50");
    assertRefused("row numbers", () -> read(file, byPosition()));
  }

  @Test
  void aMeasurementWithFractionsMayBeNamedIndex() throws IOException {
    Path schema =
        write("index.json", Files.readString(schema()).replace("name: age", "name: index"));
    assertEquals(
        read(patients(30), schema()),
        read(table("index.csv", "index,sex,ill", 30, SiteTables::patient), schema));
  }

  @Test
  void onlyTheMembersOwnSchemaIsRefusedForANestedColumn() throws IOException {
    Path file = FILES.resolve("codes.parquet");
    Path schema =
        write(
            "tags.json",
            "{format: 1, inputs: table, missing: mean, columns: [{name: tags, kind: number}], label: {name: y, kind: class, classes: [0, 1]}}");
    assertTrue(read(file, schema).stream().allMatch(row -> row.startsWith("[0.0]")));
    assertRefused("is nested", () -> read(file, schema, "schema:" + schema));
  }

  @ParameterizedTest
  @ValueSource(strings = {"9100000000000000.0", "1,25e+17"})
  void keysThatAFloatCannotHoldGetAWarning(String key) throws IOException {
    Path file = table("keys.csv", "patient;age;ill", 5, k -> key + ";50;no");
    assertTrue(
        PrivateExamples.unitWarnings(data(file), Optional.of("patient"))
            .get(0)
            .contains("lost digits"));
  }

  @Test
  void oneWordAmongAnArraysTargetsDecidesNoRefusal() throws IOException {
    Path schema =
        write(
            "array.json",
            "{format: 1, inputs: array, shape: [1], label: {name: label, kind: number}}");
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData arrays =
          new SiteData(
              registry, PluginSpec.of("npz").set("file", FILES.resolve("words.npz").toString()));
      assertEquals(
          List.of("[1.0]0.5", "[3.0]2.0"),
          rows(PrivateExamples.read(arrays, Optional.empty(), schema).data().train()));
    }
  }

  @ParameterizedTest
  @CsvSource({"T, unknown, true", "T, NA, false", "M, unknown, false"})
  void aWordAmongTheLogicalsOfRGetsAWarning(String usual, String odd, boolean warns)
      throws IOException {
    Path file =
        table("flags.csv", "flag,ill", 20, k -> (k == 9 ? odd : k % 2 == 0 ? usual : "F") + ",no");
    assertEquals(warns, warnings(file).contains("among T and F"));
  }
}
