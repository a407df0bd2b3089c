package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a site with a budget makes of a table's titles, header, quotes and row numbers. */
class PrivateLayoutsTest extends SiteTables {
  private static final String BY_POSITION =
      "{format: 1, inputs: table, header: false, ignored: [%s], columns: [{name: '0', kind: number}], label: {name: '%s', kind: class, classes: [no, yes]}}";

  private static List<String> read(Path file, Path schema, String... arguments) {
    return rows(
        PrivateExamples.read(data(file, arguments), Optional.empty(), schema).data().train());
  }

  private static void check(Path file, String... arguments) {
    PrivateExamples.checkContents(data(file, arguments), Optional.empty());
  }

  /** In a row's form, # is its number, and the commas are replaced by the separator. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "'Patients of March\n\nage,sex,ill'!%s!,",
        "'Export, March\nage;sex;ill'!%s!;",
        "'Export,,\nDate:,2024-03-01,\nage,sex,ill'!%s!,",
        "'# one, two, three, four\nage,sex,ill'!%s!,",
        "'sep=|\nage|sex|ill'!%s!|",
        "'\"age\" \"sex\" \"ill\"'!'\"#\",%s'!' '",
        "'age\tsex\till'!#,%s!'\t'",
        ",age,sex,ill!#,%s!,",
        "age,sex,ill!%s,!,",
        "age,sex,ill,4,5!%s,#,5!,",
        "age,sex,ill,a;b!%s,c;d;e;f!,",
        "'age,sex,ill,\"long\nnote\"'!'%s,\"one,\n\ntwo, \"\"three\"\"\"'!,",
        "note,age,sex,ill!'\"one\ntwo\",%s'!,"
      })
  void anOrdinaryLayoutGivesThePlainTablesExamples(String top, String form, char separator)
      throws IOException {
    Path file =
        table(
            "other.csv",
            top,
            30,
            k -> form.formatted(patient(k)).replace("#", "" + (k + 1)).replace(',', separator));
    assertEquals(read(patients(30), schema()), read(file, schema()));
  }

  @Test
  void noFirstRowChangesTheLayout() throws IOException {
    for (String odd : List.of("a;b;c;d;e;f", "a\tb", "old,other,maybe,x,y,z,w", "note", ",,")) {
      Path file = table("odd.csv", "age,sex,ill\n" + odd, 30, SiteTables::patient);
      assertEquals(read(patients(30), schema()), read(file, schema()));
    }
    Path ragged = table("ragged.csv", "age,sex,ill", 30, k -> patient(k) + ",x".repeat(k % 2));
    assertRefused("does not guess", () -> check(ragged));
  }

  @Test
  void noSchemaTakesTheFirstPatientForAHeader() throws IOException {
    Path file = table("bare.csv", "77,1,yes", 30, SiteTables::patient);
    assertFalse(read(file, write("bare.json", BY_POSITION.formatted("'1'", 2))).isEmpty());
    Path probe =
        write(
            "probe.json",
            "{format: 1, inputs: table, columns: [{name: '77', kind: number}], label: {name: yes, kind: class, classes: [no, yes]}}");
    assertRefused("it has no header", () -> read(file, probe));
  }

  @Test
  void quotesMustNotJoinRowsUnlessTheMemberAllowsIt() throws IOException {
    for (int closing : new int[] {4, 20}) {
      Path file =
          table(
              "notes.csv",
              "age,sex,ill,note",
              30,
              k -> patient(k) + (k == 3 ? ",\"" : k == closing ? ",2\"" : ",none"));
      assertRefused("lines 5 to " + (closing + 2), () -> check(file));
      assertFalse(read(file, schema(), "line-breaks:true").isEmpty());
    }
  }

  @ParameterizedTest
  @CsvSource({"index, index", "ID, id", "'', 'Unnamed: 0'"})
  void noSchemaTrainsOnRowNumbersUnlessTheMemberDeclaresThem(String written, String name)
      throws IOException {
    Path file = table("numbered.csv", written + ",age,sex,ill", 30, k -> k + "," + patient(k));
    Path named =
        write(
            "named.json", Files.readString(schema()).replace("name: age", "name: '" + name + "'"));
    assertRefused("row numbers", () -> read(file, named));
    assertRefused(
        "row numbers", () -> read(file, write("bare.json", BY_POSITION.formatted("'1', '2'", 3))));
    assertRefused("row numbers", () -> check(file, "schema:" + named, "accept:" + name));
    assertFalse(read(file, named, "number:0").isEmpty());
  }

  @Test
  void rowNumbersDecideNoSplitAndNoSchemaUsesADroppedColumn() throws IOException {
    Path file = table("numbered.csv", "index,age,sex,ill", 30, k -> k + "," + patient(k));
    assertRefused("split-by names row numbers", () -> check(file, "split-by:index"));
    assertRefused("drop:age contradicts the schema", () -> read(file, schema(), "drop:age"));
    Path bare = write("bare.json", BY_POSITION.formatted("'1', '2'", 3));
    assertRefused("drop:0 contradicts the schema", () -> read(file, bare, "drop:0"));
  }

  @Test
  void equalRowsAreOnBothSides() throws IOException {
    int training = read(table("equal.csv", "age,sex,ill", 400, k -> patient(0)), schema()).size();
    // Four standard deviations
    assertEquals(320, training, 32);
  }

  @Test
  void pointsAmongDecimalCommasAreReadByValueOrRefused() throws IOException {
    String header = "age;sex;ill\nunknown;0;maybe";
    assertEquals(
        read(table("commas.csv", header, 30, k -> k + ",5;0;no"), schema(), "decimal:comma"),
        read(table("points.csv", header, 30, k -> k + ".5;0;no"), schema(), "decimal:comma"));
    Path unclear = table("unclear.csv", header, 30, k -> k / 8.0 + ";0;no");
    assertRefused("has decimal points", () -> read(unclear, schema(), "decimal:comma"));
  }

  @Test
  void aTableInWhichNoRowNamesItsUnitIsRefused() throws IOException {
    Path file = table("unnamed.csv", "age,sex,ill,patient", 30, k -> patient(k) + ",");
    assertRefused(
        "no row that can be used",
        () -> PrivateExamples.read(data(file), Optional.of("patient"), schema()));
  }
}
