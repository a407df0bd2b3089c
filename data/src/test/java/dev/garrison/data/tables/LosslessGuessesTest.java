package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.primitives.Floats;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.TableInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No guess removes a value, a row, a class or a column. */
class LosslessGuessesTest {
  @TempDir Path folder;
  private final Random random = new Random(1);

  private double noise() {
    return random.nextDouble();
  }

  private static int rows(CsvTable table) {
    return table.split().train().size() + table.split().test().size();
  }

  private static boolean hasInput(CsvTable table, String name) {
    return ((TableInputs) table.schema().inputs())
        .columns().stream().anyMatch(column -> column.name().equals(name));
  }

  private static List<String> classes(CsvTable table) {
    return ((Label.Classes) table.schema().label()).names();
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing:mean", "missing:drop", "missing:refuse"})
  void sizesThatDoubleStayApartInTrainingAndUnderTheSchema(String missing) throws IOException {
    Path file = Tables.write(folder, "gb,price", 140, k -> (16 << (k % 7)) + "," + noise());

    CsvTable table = Tables.read(file, missing + ",split:random");

    assertEquals(140, rows(table));
    float[] inputs = Tables.inputs(table.split().train());
    assertEquals(
        7,
        Set.copyOf(Lists.partition(Floats.asList(inputs), table.schema().shape().features()))
            .size());
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"),
            table.split().train().annotations().toJson(table.schema()));
    assertArrayEquals(inputs, Tables.inputs(Tables.read(file, "schema:" + schema).split().train()));
  }

  @Test
  void aLabelsMaximumOfNinesIsTheUsersDecision() {
    Path file =
        Tables.write(
            folder, "x,payout", 100, k -> noise() + "," + (k % 10 == 3 ? 99999 : 4000 * noise()));

    Tables.assertRefuses(
        "say number:payout if it is a real value, or missing-values:99999",
        () -> Tables.read(file, ""));
    assertEquals(100, rows(Tables.read(file, "number:payout")));
    assertEquals(90, rows(Tables.read(file, "missing-values:99999,missing:mean")));
  }

  @Test
  void aConventionalCodeInTheLabelIsMissing() {
    Path file =
        Tables.write(folder, "x,y", 100, k -> noise() + "," + (k % 10 == 3 ? -999 : noise()));

    assertEquals(90, rows(Tables.read(file, "")));
  }

  @Test
  void anOutlierKeepsItsRow() {
    Path file =
        Tables.write(
            folder,
            "height,x,y",
            100,
            k -> (k == 7 ? 17250 : 150 + 50 * noise()) + "," + noise() + "," + noise());

    CsvTable table = Tables.read(file, "");

    assertEquals(100, rows(table));
    assertTrue(hasInput(table, "placeholder(height)"));
    Tables.assertRefuses(
        "say number:height if it is a real value", () -> Tables.read(file, "label:height"));
  }

  @Test
  void onlyYesAndNoAreJoinedWithoutAsking() {
    Path keys = Tables.write(folder, "x,key", 40, k -> noise() + "," + "CcDd".charAt(k % 4));
    Path answers =
        Tables.write(
            folder,
            "x,y",
            40,
            k ->
                noise() + "," + List.of("yes", "no", "maybe", "yes", "no", "Yes", "NO").get(k % 7));

    Tables.assertRefuses(
        "say category:key if they are different classes, or ignore-case:true",
        () -> Tables.read(keys, ""));
    assertEquals(List.of("C", "D", "c", "d"), classes(Tables.read(keys, "category:key")));
    assertEquals(List.of("C", "D"), classes(Tables.read(keys, "ignore-case:true")));
    assertEquals(List.of("maybe", "no", "yes"), classes(Tables.read(answers, "")));
  }

  @ParameterizedTest
  @CsvSource({
    "machine_id,6,'',true",
    "machine_id,30,split:random,true",
    "machine_id,30,'',false",
    "patient_id,6,'',false",
    "patient_id,30,split:random,false"
  })
  void aKeyIsLeftOutOnlyForTheSplitOrForPersons(
      String name, int values, String arguments, boolean stays) {
    Path file =
        Tables.write(
            folder,
            name + ",x,y",
            300,
            _ -> random.nextInt(values) + "," + noise() + "," + noise());

    assertEquals(stays, hasInput(Tables.read(file, arguments), name));
  }

  @Test
  void keysUnderANeutralNameAreTheUsersDecision() {
    Path file =
        Tables.write(
            folder,
            "ref,x,ill",
            240,
            k -> "P-%d,%s,%s".formatted(1000 + k % 40, noise(), k % 40 % 3 == 0));

    Tables.assertRefuses(
        "say split-by:ref if new rows will have other values", () -> Tables.read(file, ""));
    assertFalse(hasInput(Tables.read(file, "split-by:ref"), "ref"));
    assertTrue(hasInput(Tables.read(file, "category:ref"), "ref"));
  }

  @ParameterizedTest
  @CsvSource({"lfd,1,false", "entry,5001,false", "age,0,true", "season,1901,true", "rank,1,true"})
  void aColumnThatCountsTheRowsIsLeftOutUnlessItIsATime(String name, int first, boolean stays) {
    Path file =
        Tables.write(folder, name + ",x,y", 100, k -> (first + k) + "," + noise() + "," + (k < 50));

    assertEquals(stays, hasInput(Tables.read(file, ""), name));
  }

  @ParameterizedTest
  @CsvSource({"trend,true", "classes,true", "sorted,false"})
  void aCounterStaysUnlessTheFileIsSortedByItsLabel(String label, boolean stays) {
    Path file =
        Tables.write(
            folder,
            "episode,x,y",
            100,
            k ->
                (k + 1)
                    + ","
                    + noise()
                    + ","
                    + switch (label) {
                      case "trend" -> k + 5 * noise();
                      case "classes" -> noise() < 0.5;
                      default -> 100 - k - noise();
                    });

    assertEquals(stays, hasInput(Tables.read(file, "identifiers:drop"), "episode"));
  }

  @ParameterizedTest
  @CsvSource({"%s%%,%s,1", "%s,%s%%,1", "$%s,€%s,1", "%s,%s000,30"})
  void newRowsInAnotherUnitAreRefusedUnlessAccepted(String trained, String given, int rows) {
    CsvTable table =
        Tables.read(
            Tables.write(folder, "x,y", 60, k -> trained.formatted(20 + k) + "," + noise()),
            "split:random");
    Path file = Tables.write(folder, "x", rows, k -> given.formatted(50 + k));
    ToIntFunction<String> predict =
        arguments -> {
          try (TableReader reader =
              TableReader.open(
                  file,
                  table.schema(),
                  table.split().train().annotations(),
                  arguments,
                  Optional.empty())) {
            return reader.read(new float[100], 100);
          }
        };

    Tables.assertRefuses("add --table accept:x", () -> assertEquals(rows, predict.applyAsInt("")));
    assertEquals(rows, predict.applyAsInt("accept:x"));
  }

  @ParameterizedTest
  @CsvSource({"HH:mm", "H:mm:ss", "h:mm a"})
  void aTimeOfDayIsAShareOfTheDay(String pattern) {
    DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, Locale.US);
    Path file =
        Tables.write(
            folder,
            "start,y",
            96,
            k -> LocalTime.MIDNIGHT.plusMinutes(15L * k).format(format) + "," + noise());

    CsvTable table = Tables.read(file, "identifiers:drop");

    Tables.assertSays("are read as shares of a day", table.notes());
    Dataset rows = table.split().train();

    for (int row = 0; row < rows.size(); row++) {
      // Only the division rounds
      assertEquals(
          (Integer.parseInt(rows.source(row).orElseThrow()) - 2) / 96.0,
          rows.cells(row).orElseThrow()[0],
          1e-12);
    }
  }

  @Test
  void aSlowlyGrowingColumnHoldsNoTotals() {
    assertEquals(
        8000,
        rows(
            Tables.read(
                Tables.write(folder, "time,y", 8000, k -> (k - 6000) + "," + noise()),
                "split:random")));
  }

  @Test
  void monthsAreYearsAndLevelsWithAWordAreCategories() {
    Path file =
        Tables.write(
            folder,
            "month,kids,y",
            48,
            k ->
                "%d-%02d,%s,%s"
                    .formatted(
                        2020 + k / 12,
                        1 + k % 12,
                        List.of("0", "1", "2", "3+").get(k % 4),
                        noise()));

    CsvTable table = Tables.read(file, "identifiers:drop,split:latest");

    assertEquals(1 + 4, table.schema().shape().features());
    assertEquals(2020.25, table.split().train().cells(3).orElseThrow()[0]);
  }

  @Test
  void weeksAreYears() {
    Path file =
        Tables.write(
            folder,
            "week,y",
            200,
            k -> "%d W%02d,%s".formatted(2020 + k / 50, 1 + k % 50, noise()));

    assertEquals(
        2021,
        Tables.read(file, "identifiers:drop,split:latest")
            .split()
            .train()
            .cells(50)
            .orElseThrow()[0]);
  }

  @ParameterizedTest
  @CsvSource({
    "M/yy,1986",
    "M/yy,2005",
    "MM/yyyy,2005",
    "MMM-yy,2005",
    "MMMM yyyy,1986",
    "yyyy'M'MM,1986"
  })
  void monthsAreYearsInAnyCommonForm(String pattern, int year) {
    DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, Locale.US);
    Path file =
        Tables.write(
            folder,
            "sold,x,y",
            60,
            k ->
                YearMonth.of(year, 1).plusMonths(k).format(format) + "," + noise() + "," + noise());

    CsvTable table = Tables.read(file, "identifiers:drop,split:latest");

    assertEquals(year + 1.25, table.split().train().cells(15).orElseThrow()[0]);
  }

  @Test
  void daysOfAMonthAreNoYears() {
    Path file =
        Tables.write(
            folder, "sold,y", 56, k -> "%d/%d,%s".formatted(1 + k / 14, 10 + k % 14, noise()));

    assertEquals(ImmutableMap.of(), Tables.read(file, "").split().train().annotations().units());
  }

  @Test
  void aClockOfMinutesAndSecondsIsANumber() {
    Path file =
        Tables.write(
            folder,
            "left,y",
            60,
            k -> (k == 3 ? "00:34.5" : k % 12 + ":" + (10 + k / 2)) + "," + noise());

    CsvTable table = Tables.read(file, "split:latest");

    assertEquals(34.5, table.split().train().cells(3).orElseThrow()[0]);
    assertEquals(4 * 60 + 12, table.split().train().cells(4).orElseThrow()[0]);
    Tables.assertSays("are read as seconds", table.notes());
  }

  @Test
  void aRareLevelAmongGradesIsACategory() {
    Path file =
        Tables.write(
            folder, "grade,y", 1000, k -> (k % 100 == 7 ? "other" : 9 + k % 4) + "," + noise());

    assertEquals(5, Tables.read(file, "").schema().shape().features());
  }

  @Test
  void amountsThatAreEachReportedTwiceAreNoCodes() {
    int[] amounts = random.ints(150, 0, 500_000).toArray();
    Path file =
        Tables.write(
            folder,
            "account,x,value",
            300,
            k ->
                "item"
                    + (char) ('a' + k / 2 % 26)
                    + (char) ('a' + k / 52)
                    + ","
                    + noise()
                    + ","
                    + amounts[k / 2]);

    assertFalse(Tables.read(file, "category:account").schema().shape().isClassification());
  }

  @Test
  void aFewPersonsAreSplitEvenIfNoHashFallsAmongTheTestRows() {
    int[] subjects = {
      308, 309, 310, 330, 331, 332, 333, 334, 335, 337, 349, 350, 351, 352, 369, 370, 371, 372
    };
    Path file =
        Tables.write(
            folder, "day,Subject,y", 180, k -> k % 10 + "," + subjects[k / 10] + "," + noise());

    CsvTable table = Tables.read(file, "");

    Tables.assertSays("a split by the column Subject", table.notes());
    assertEquals(10, table.split().test().size());
  }

  @Test
  void aMarkedPlaceholderIsNoMissingCell() {
    Path file =
        Tables.write(folder, "x,y", 100, k -> (k % 10 == 3 ? -999 : noise()) + "," + noise());
    CsvTable table = Tables.read(file, "");

    try (TableReader reader =
        TableReader.open(
            file, table.schema(), table.split().train().annotations(), "", Optional.empty())) {
      assertEquals(100, reader.read(new float[400], 200));
      assertEquals(List.of(), reader.notes());
    }
  }
}
