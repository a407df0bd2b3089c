package dev.garrison.experiments.internal.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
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
      value = {"3!3,0", "1.5!1,5", "Infinity!inf", "-Inf!-inf", "09:30!09:30:00"})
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

  @Test
  void thousandsBesideTheOtherDecimalMarkAreRefusedWithoutASchema() throws IOException {
    Path commas = table("commas.csv", "age;dose;ill", 20, k -> k + ",5;1,125;no");
    assertRefused(
        "give decimal:comma", () -> PrivateExamples.checkContents(data(commas), Optional.empty()));
    Path fees = table("fees.csv", "fee;ill", 30, k -> k % 10 == 0 ? "1,52;no" : "1,526;no");
    assertRefused(
        "give decimal:comma", () -> PrivateExamples.checkContents(data(fees), Optional.empty()));
    Path points = table("points.csv", "age;ill\n1,5;no", 20, k -> k / 8.0 + ";no");
    assertRefused(
        "has decimal points",
        () -> PrivateExamples.checkContents(data(points, "decimal:comma"), Optional.empty()));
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
}
