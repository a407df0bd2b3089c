package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.internal.splits.HeldOut;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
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
  @CsvSource({"split:hash, true", "split-by:patient, true", "split:random, false"})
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "split-by:patient | too few different groups",
        "split-by:y | is the label",
        "split-by:who | has no column",
        "split-by:x,split:random | leave split:random out",
        "split:hash,test-file:t | leave split and split-by out"
      })
  void aSplitThatCannotActIsRefused(String arguments, String message) {
    Tables.assertRefuses(message, () -> patients(3, arguments));
  }
}
