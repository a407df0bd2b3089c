package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.data.tables.LoggedWarnings;
import dev.garrison.data.tables.TableReader;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SiteColumnsTest extends SiteTables {
  private Path scaled(double factor) throws IOException {
    return table("scaled.csv", "age,sex,ill", 50, k -> age(k) * factor + ",1,yes");
  }

  @ParameterizedTest
  @ValueSource(doubles = {365.25, 12, 0.1, 0.001, -5})
  void anotherUnitStopsTheSiteUnlessAccepted(double factor) throws IOException {
    Path file = scaled(factor);
    assertRefused("column age: is far off the schema's scale", () -> atSite(file));
    assertRefused("accept:age", () -> atSite(file, "accept:sex"));
    assertRefused("scaled.csv: column age", () -> atSite(patients(50), "test-file:" + file));
    assertEquals(50, size(atSite(file, "accept:Age+sex")));
    assertEquals(50, size(data(file).read(schema())), "a test file only gets a warning");
  }

  @Test
  void unusualPatientsAnOutlierAndEmptyColumnsPass() throws IOException {
    for (double factor : new double[] {0, 0.3, 1.6}) {
      assertEquals(50, size(atSite(scaled(factor))));
    }
    assertEquals(
        50,
        size(atSite(table("t.csv", "age,sex,ill", 50, k -> (k == 7 ? 9999 : age(k)) + ",,no"))));
  }

  @ParameterizedTest
  @CsvSource({"0.005, 0.07, 100", "0.6, 0.49, 1"})
  void anIndicatorMayBeFarCommonerOrRarerThanElsewhere(double mean, double deviation, int ones)
      throws IOException {
    Path schema =
        write(
            "indicator.json",
            """
            {format: 1, inputs: table, missing: mean,
             columns: [{name: dialysis, kind: number, mean: %s, deviation: %s}],
             label: {name: ill, kind: class, classes: [no, yes]}}\
            """
                .formatted(mean, deviation));
    Path file = table("t.csv", "dialysis,ill", 500, k -> k < ones ? "1,yes" : "0,no");
    assertEquals(500, size(data(file).readAtSite(schema, dir)));
    Path percent = table("p.csv", "dialysis,ill", 50, k -> k < 25 ? "100,yes" : "0,no");
    assertRefused("far off", () -> data(percent).readAtSite(schema, dir));
  }

  @ParameterizedTest
  @CsvSource({"0.02, scale:true, 0", "1000, scale:true, 1", "1000, scale:false, 0"})
  void aMeanOf0AndADeviationOf1GetAWarningOnlyBesideLargeNumbers(
      double factor, String argument, int warnings) throws IOException {
    Path schema =
        write(
            "standard.json",
            """
            {format: 1, inputs: table, missing: mean,
             columns: [{name: age, kind: number, mean: 0, deviation: 1}],
             label: {name: ill, kind: class, classes: [no, yes]}}\
            """);
    Path file = table("t.csv", "age,ill", 50, k -> age(k * k) * factor + ",yes");
    try (LoggedWarnings log = new LoggedWarnings()) {
      data(file, argument).readAtSite(schema, dir);
      assertEquals(
          warnings,
          log.lines().stream().filter(line -> line.contains("does not scale")).count(),
          log.lines()::toString);
    }
  }

  @Test
  void aColumnThatIsConstantInBothFilesGetsOneWarning() throws IOException {
    Path train = table("train.csv", "age,sex,ill", 50, k -> "0," + k % 2 + ",yes");
    Path test = table("test.csv", "age,sex,ill", 40, k -> "0," + k % 2 + ",no");
    try (LoggedWarnings log = new LoggedWarnings()) {
      atSite(train, "test-file:" + test);
      assertEquals(
          1,
          log.lines().stream().filter(line -> line.contains("constant")).count(),
          log.lines()::toString);
    }
  }

  @Test
  void everyMisfitIsNamedAlsoIfOnlyTheNewRowsHaveIt() throws IOException {
    Path file = table("t.csv", "age,sex,ill", 50, k -> age(k) * (k < 40 ? 1 : 365) + ",M,no");
    assertRefused(
        "column sex: has none of the schema's categories (0, 1), but cells like \"M\" in line 2",
        () -> atSite(file));
    assertRefused("accept:age+sex", () -> atSite(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Befund;Monate;Sex", ""})
  void aMappedTableTrainsSummarizesAndPredictsLikeTheOriginal(String header) throws IOException {
    // More rows than the reader samples
    int size = 1100;
    IntFunction<String> inputs = k -> (age(k) - 30) * 12 + ";" + "FM".charAt(k % 2);
    Path own = table("own.csv", header, size, k -> k % 3 + ".0;" + inputs.apply(k));
    Path mapping =
        write(
            "map.json",
            """
            {format: 1, header: [Befund, Monate, Sex],
             columns: {age: {from: Monate, divide: 12, add: 30}, sex: {values: {F: 0, M: 1}},
                       ill: {from: Befund, values: {"0": yes, "1": no, "2": no}}}}\
            """);
    assertEquals(
        rows(data(patients(size)).read(schema()).train()),
        rows(atSite(own, "mapping:" + mapping).train()));
    assertEquals(
        data(patients(size), "label:ill").summary(5).toJson(),
        data(own, "label:ill", "mapping:" + mapping).summary(5).toJson());
    Path unlabelled = table("new.csv", header.replace("Befund;", ""), 3, inputs);
    assertArrayEquals(
        encoded(patients(3), "mapping:none", Optional.of(mapping)),
        encoded(unlabelled, "", Optional.of(mapping)));
    assertArrayEquals(
        encoded(patients(3), "", Optional.empty()),
        encoded(own, "mapping:" + mapping, Optional.empty()));
  }

  private float[] encoded(Path file, String format, Optional<Path> saved) throws IOException {
    try (TableReader reader =
        TableReader.open(file, Schema.read(schema()), SchemaAnnotations.NONE, format, saved)) {
      float[] inputs = new float[9];
      assertEquals(3, reader.read(inputs, 3));
      return inputs;
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {columns: {agee: {divide: 12}}} | column "agee"
          {columns: {age: {divde: 12}}} | did you mean "divide"
          {columns: {age: {divide: 0}}} | other than 0
          {columns: {age: {multiply: 1e308}}} | too large
          {columns: {sex: {add: 1}}} | not read as numbers
          {columns: {age: {from: sex}}} | rename that one too
          {columns: {a: {from: age}, b: {from: age}}} | twice
          {columns: {age: {divide: null}}} | expected a number
          {header: [a, b]} | header names 2
          {format: 2} | upgrade Garrison
          """)
  void aMappingThatCannotActIsRefused(String mapping, String problem) {
    assertRefused(problem, () -> atSite(patients(20), "mapping:" + write("map.json", mapping)));
  }
}
