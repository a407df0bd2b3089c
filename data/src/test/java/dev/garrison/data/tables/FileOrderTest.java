package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.data.leaks.InventedTables;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file's order is no time. */
class FileOrderTest {
  private static final String AROUND = "like the training rows around them";

  @TempDir Path folder;
  private final Random random = new Random(1);

  private static Set<Integer> seen(Dataset rows, IntUnaryOperator ofRow) {
    return IntStream.range(0, rows.size())
        .mapToObj(k -> ofRow.applyAsInt(Integer.parseInt(rows.source(k).orElseThrow()) - 2))
        .collect(Collectors.toSet());
  }

  private static void assertOnBothSides(CsvTable table, int count, IntUnaryOperator ofRow) {
    assertEquals(count, seen(table.split().train(), ofRow).size());
    assertEquals(count, seen(table.split().test(), ofRow).size());
  }

  private double noise() {
    return random.nextDouble();
  }

  @Test
  void aFileThatIsSortedByClassHasEveryClassOnBothSides() {
    double[] sheens = random.doubles(30).toArray();
    Path file =
        Tables.write(
            folder,
            "x,sheen,stone",
            300,
            k -> noise() + "," + (sheens[k / 10] + noise() / 20) + ",s" + k / 60);

    CsvTable table = Tables.read(file, "");

    assertOnBothSides(table, 5, row -> row / 60);
    Tables.assertSays("blocks of rows from all over the file", table.notes());
    assertEquals(60, table.split().test().size());
    assertFalse(String.join("\n", table.notes()).contains(AROUND), table.notes().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"undated walks", "common trend", "bursts"})
  void blocksThatAreShorterThanALabelLastsRaiseADoubt(String name) throws IOException {
    Path file = InventedTables.named(name).write(folder);

    Tables.assertSays(AROUND, Tables.read(file, "").notes());
  }

  @Test
  void blocksThatAreLongerThanALabelLastsRaiseNone() {
    double[] levels = random.doubles(400).toArray();
    double[] sizes = random.doubles(400).toArray();
    Path file =
        Tables.write(
            folder, "size,rent", 1600, k -> sizes[k / 4] + noise() / 9 + "," + levels[k / 4]);

    String notes = String.join("\n", Tables.read(file, "").notes());

    assertTrue(notes.contains("blocks of rows"), notes);
    assertFalse(notes.contains(AROUND), notes);
  }

  @ParameterizedTest
  @CsvSource({"shop,8", "'',50"})
  void shortSeriesAndNumberedOnesAreOnBothSides(String prefix, int length) {
    double[] levels = random.doubles(15).toArray();
    double[] sizes = random.doubles(15).toArray();
    Path file =
        Tables.write(
            folder,
            "outlet,size,sales",
            15 * length,
            k ->
                "%s%d,%s,%s"
                    .formatted(
                        prefix,
                        k / length,
                        sizes[k / length] + noise() / 50,
                        levels[k / length] + noise() / 50));

    assertOnBothSides(
        Tables.read(file, prefix.isEmpty() ? "number:outlet" : ""), 15, row -> row / length);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "split:latest"})
  void seriesWithTheirNewestRowsFirstAreTestedOnTheirLastYears(String arguments) {
    double[] walk = new double[2];
    Path file =
        Tables.write(
            folder,
            "farm,year,soil,harvest",
            450,
            k -> {
              for (int column = 0; column < 2; column++) {
                walk[column] = k % 15 == 0 ? 30 * noise() : walk[column] + noise() - 0.5;
              }
              return "f%d,%d,%s,%s".formatted(k / 15, 2023 - k % 15, walk[0], walk[1]);
            });

    assertEquals(
        Set.of(2021, 2022, 2023),
        seen(Tables.read(file, arguments).split().test(), row -> 2023 - row % 15));
  }

  @Test
  void aClassThatComesOnlyAtTheEndOfTimeIsTrainedOn() {
    Path file =
        Tables.write(folder, "year,x,era", 200, k -> (1800 + k) + "," + noise() + ",e" + k / 30);

    assertTrue(seen(Tables.read(file, "").split().train(), row -> row / 30).contains(6));
  }

  @Test
  void aSpreadsheetsSerialsAreATime() {
    double[] walk = random.doubles(200).map(step -> step - 0.5).toArray();
    Arrays.parallelPrefix(walk, Double::sum);
    Path file =
        Tables.write(
            folder,
            "order_date,x,price",
            200,
            k -> (45000 + k * 37 % 200) + "," + noise() + "," + walk[k * 37 % 200]);

    assertEquals(
        160, Collections.min(seen(Tables.read(file, "").split().test(), row -> row * 37 % 200)));
  }
}
