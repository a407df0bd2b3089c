package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numbers that may be keys or placeholders. */
class NumbersAsCodesTest {
  @TempDir Path folder;
  private final Random random = new Random(1);

  private static List<String> inputs(CsvTable table) {
    return ((TableInputs) table.schema().inputs()).columns().stream().map(Column::name).toList();
  }

  @ParameterizedTest
  @CsvSource({"true,2", "true,20", "false,2"})
  void aPersonsNumberIsTheUsersDecision(boolean isSorted, double spreadOfPersons) {
    double[] levels = random.doubles(120, 0, 3 * spreadOfPersons).toArray();
    Path file =
        Tables.write(
            folder,
            "nr,hours,wage",
            960,
            row -> {
              int person = isSorted ? row / 8 : random.nextInt(levels.length);
              double hours = random.nextGaussian();
              return "%d,%s,%s"
                  .formatted(
                      1000 + 7 * person, hours, levels[person] + hours + random.nextDouble());
            });

    Tables.assertRefuses(
        "say split-by:nr if new rows will have other values, category:nr if",
        () -> Tables.read(file, ""));
    assertEquals(List.of("hours"), inputs(Tables.read(file, "split-by:nr")));
    assertEquals(121, Tables.read(file, "category:nr").schema().shape().features());
    assertEquals(2, Tables.read(file, "number:nr").schema().shape().features());
    assertEquals(2, Tables.read(file, "codes:guessed").schema().shape().features());
  }

  private Path seats(int common) {
    return Tables.write(
        folder,
        "seats,fare",
        200,
        row -> (row % 3 == 0 ? common : random.nextInt(3, 13)) + "," + random.nextDouble());
  }

  @Test
  void aValueThatLiesApartAndRecursIsReal() {
    CsvTable table = Tables.read(seats(40), "");
    assertEquals(List.of("seats"), inputs(table));
    assertEquals(List.of(), table.notes());
  }

  @ParameterizedTest
  @CsvSource({"-999,''", "9999,''", "-9,''", "40,codes:guessed"})
  void aConventionalCodeIsMarkedAndSoIsAStoredRunsGuess(int value, String arguments) {
    assertEquals(
        List.of("seats", "placeholder(seats)"), inputs(Tables.read(seats(value), arguments)));
  }
}
