package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.experiments.datasets.CsvTable;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableHeadersTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2021,2022,2023,outcome         | %d,%d,%d,c%d       | true
          region,2022,2023,2024          | r%4$d,%d,%d,%d.5   | true
          country,2022,2023              | c%d,%d00,%d00      | true
          400.5,412.1,431,1100           | 0.%d,0.%d,0.%d,%d  | true
          2024-01-31,2024-02-29,sold     | %d,%d,%d           | true
          letter,1,2,3                   | c%4$d,%d,%d,%d     | true
          1,2,3,c0                       | %d,%d,%d,c%d       | false
          7,1,30,rare                    | %d,%d,%d,c%d       | false
          9000,12,30,1                   | %d,%d,%d,%d        | false
          """)
  void aFirstRowWithNumbersIsJudgedByTheRowsBelow(String first, String row, boolean names) {
    Path file =
        Tables.write(
            folder, first, 40, k -> row.formatted(k * 7 % 41, k * k % 37, k * 11 % 43, k % 2));
    CsvTable table = Tables.read(file, "isolated:true");
    assertEquals(names ? 40 : 41, table.split().train().size() + table.split().test().size());
    Tables.assertSays(names ? "say header:false" : "say header:true", table.notes());
  }

  @Test
  @Tag("gate")
  void randomTablesWithoutAHeaderLoseNoRow() {
    Random random = new Random(1);
    for (int trial = 0; trial < 40; trial++) {
      int width = 2 + random.nextInt(4);
      int bound = 3 + random.nextInt(30);
      Path file =
          Tables.write(
              folder,
              "",
              30,
              k ->
                  random
                      .ints(width, 0, bound)
                      .mapToObj(Integer::toString)
                      .collect(Collectors.joining(",")));
      assertEquals(24, Tables.read(file, "split:random").split().train().size(), "trial " + trial);
    }
  }
}
