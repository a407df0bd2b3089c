package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Seed;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.validation.Folds;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableSplitTest {
  @TempDir Path folder;

  private CsvTable patients(int rows, String arguments) {
    return Tables.read(
        Tables.write(folder, "patient,x,y", rows, k -> "p" + k / 3 + "," + k * k + "," + k % 2),
        arguments);
  }

  private static List<Integer> rows(Dataset part) {
    return IntStream.range(0, part.size())
        .mapToObj(k -> Integer.parseInt(part.source(k).orElseThrow()) - 2)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "split:hash, true",
    "split:inputs, true",
    "split-by:patient, true",
    "split:random, false"
  })
  void aHashKeepsRowsInTheirPartsWhenTheTableGrows(String argument, boolean stable) {
    Split before = patients(300, argument).split();
    Split after = patients(301, argument).split();
    assertEquals(stable, Collections.disjoint(rows(before.train()), rows(after.test())));
    assertEquals(stable, Collections.disjoint(rows(before.test()), rows(after.train())));
    assertEquals(60, before.test().size(), 24, "two deviations for 100 groups of 3");
  }

  @Test
  void groupsStayWholeAndAreNoInput() {
    CsvTable table = patients(300, "split-by:patient");
    Dataset train = table.split().train();
    for (Dataset part :
        List.of(table.split().test(), train.subset(HeldOut.of(train, 0.2, new Seed(1)).held()))) {
      assertEquals(part.size(), 3 * rows(part).stream().map(row -> row / 3).distinct().count());
    }
    assertEquals(1, table.schema().shape().features());
    Path schema = Tables.write(folder, table.schema().toJson());
    assertEquals(
        Tables.fingerprint(table),
        Tables.fingerprint(patients(300, "split-by:patient,schema:" + schema)));
  }

  @Test
  void aRowsHashIgnoresTheOrderOfColumnsAndANamelessIndex() {
    Path other =
        Tables.write(
            folder, ";x;patient;y", 60, k -> k + ";" + k * k + ".0;p" + k / 3 + ";" + k % 2);
    assertEquals(
        rows(patients(60, "split:hash").split().test()),
        rows(Tables.read(other, "split:hash").split().test()));
  }

  private static Set<Integer> groups(Dataset part, IntUnaryOperator group) {
    return rows(part).stream().map(group::applyAsInt).collect(Collectors.toSet());
  }

  @Test
  void equalInputsStayTogetherWhateverTheirNumbersAndTheOrderOfRows() {
    IntFunction<String> row = k -> k + "," + k % 100 + ",w" + k % 100 % 7 + "," + k / 100 % 2;
    Split split = Tables.read(Tables.write(folder, "id,x,w,y", 300, row), "split:inputs").split();
    Set<Integer> tested = groups(split.test(), k -> k % 100);
    assertEquals(3 * tested.size(), split.test().size());
    Dataset held = split.train().subset(HeldOut.of(split.train(), 0.2, new Seed(1)).held());
    assertEquals(3 * groups(held, k -> k % 100).size(), held.size());
    Path reversed = Tables.write(folder, "id,x,w,y", 300, k -> row.apply(299 - k));
    assertEquals(
        tested,
        groups(Tables.read(reversed, "split:inputs,drop:id").split().test(), k -> (299 - k) % 100));
  }

  @Test
  void groupsThatShareARowStayTogether() {
    // The patients p and p + 50 have one row in common
    Path file =
        Tables.write(
            folder,
            "patient,x,y",
            300,
            k -> "p" + k / 3 + "," + (k % 3 == 0 ? k % 150 : k) + "," + k % 2);
    Dataset test = Tables.read(file, "split:inputs,split-by:patient").split().test();
    assertEquals(6 * groups(test, k -> k % 150 / 3).size(), test.size());
  }

  /** Row k has the time 7k mod 50, so each time has two rows. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sold | %tF | split:latest",
        "sold | %tF | split:latest,drop:sold",
        "sold | %td.%<tm.%<tY | split:latest,drop:sold",
        "sold | %tm/%<td/%<tY | split:latest,category:sold",
        "week | %tj | split:latest,split-by:week",
        "period | 2024-W%2$d | split:latest,split-by:period"
      })
  void theLatestRowsAreHeldOutForTestsAndForValidation(String name, String form, String arguments) {
    Path file =
        Tables.write(
            folder,
            name + ",x,y",
            100,
            k ->
                form.formatted(LocalDate.of(2024, 1, 1).plusDays(7 * k % 50), 7 * k % 50)
                    + ","
                    + k % 9
                    + ","
                    + k % 2);
    Split split = Tables.read(file, arguments).split();
    assertEquals(20, split.test().size());
    assertEquals(40, Collections.min(groups(split.test(), k -> 7 * k % 50)));
    Dataset held = split.train().subset(HeldOut.of(split.train(), 0.1, new Seed(1)).held());
    assertEquals(Set.of(36, 37, 38, 39), groups(held, k -> 7 * k % 50));
  }

  @Test
  void crossValidationFollowsTheSplit() {
    Folds periods = Folds.of(patients(50, "split:latest").split().train(), 4, new Seed(1));
    assertEquals(4, periods.count());
    for (int fold = 0; fold < 4; fold++) {
      assertEquals(Set.of(3 - fold), groups(periods.validation(fold, 99), k -> k / 10));
    }
    Folds grouped = Folds.of(patients(90, "split-by:patient").split().train(), 4, new Seed(1));
    for (int fold = 0; fold < 4; fold++) {
      assertTrue(
          Collections.disjoint(
              groups(grouped.training(fold), k -> k / 3),
              groups(grouped.validation(fold, 99), k -> k / 3)));
    }
  }

  @Test
  void withoutATimeTheLastRowsAreTheLatest() {
    assertEquals(List.of(16, 17, 18, 19), rows(patients(20, "split:latest").split().test()));
  }

  @Test
  void theTimeStaysAnInputAndARowWithoutOneIsForTraining() {
    Path file =
        Tables.write(folder, "t,x,y", 10, k -> (k == 9 ? "" : k) + "," + k % 4 + "," + k % 2);
    CsvTable table = Tables.read(file, "split:latest,split-by:t,missing:mean");
    assertEquals(List.of(7, 8), rows(table.split().test()));
    assertEquals(2, table.schema().shape().features());
    Tables.assertSays("column t has no time in 1 row", table.notes());
  }

  @Test
  void anUnclearTimeIsRefused() {
    Path two =
        Tables.write(
            folder,
            "paid,sent,y",
            20,
            k -> "2024-01-1%d,0%d/02/2024,%d".formatted(k % 7, 1 + k % 5, k % 2));
    Tables.assertRefuses("as with split-by:paid", () -> Tables.read(two, "split:latest,drop:sent"));
    Tables.assertRefuses(
        "say date-order:day-first", () -> Tables.read(two, "split:latest,split-by:sent,drop:sent"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "split-by:patient | too few different groups",
        "split-by:y | is the label",
        "split-by:who | has no column",
        "split-by:x,split:random | leave split:random out",
        "split:latest,split-by:y | is the label",
        "split:latest,split-by:patient | has no different dates or numbers",
        "split:latest,test-file:t | leave split and split-by out",
        "split:hash,test-file:t | leave split and split-by out"
      })
  void aSplitThatCannotActIsRefused(String arguments, String message) {
    Tables.assertRefuses(message, () -> patients(3, arguments));
  }
}
