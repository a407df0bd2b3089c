package dev.garrison.data.leaks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.primitives.Doubles;
import dev.garrison.core.Seed;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvTable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackedSeriesTest {
  private static final int ROWS = 600;

  @TempDir private Path folder;

  /** Writes three random walks after some cells. They start anew after every so many rows. */
  private Path walks(int seed, String header, int length, IntFunction<String> cells) {
    Random random = new Random(seed);
    double[] now = new double[3];
    return Tables.write(
        folder,
        header + ",a,b,y",
        ROWS,
        row -> {
          boolean begins = row % length == 0;
          Arrays.setAll(
              now, k -> begins ? 10 * random.nextGaussian() : now[k] + random.nextGaussian());
          return cells.apply(row) + "," + Doubles.join(",", now);
        });
  }

  private static void assertRows(IntPredicate expected, Dataset part) {
    List<Integer> rows =
        IntStream.range(0, part.size())
            .mapToObj(k -> Integer.parseInt(part.source(k).orElseThrow()) - 2)
            .toList();
    assertEquals(IntStream.range(0, ROWS).filter(expected).boxed().toList(), rows);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void eachShopsLastRowsAreItsLatest(int seed) {
    CsvTable table = Tables.read(walks(seed, "shop", 100, row -> "s" + row / 100), "split:latest");
    assertRows(row -> row % 100 >= 80, table.split().test());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void seasonsThroughWhichTheNumbersGoOnAreOneSeries(int seed) {
    CsvTable table =
        Tables.read(walks(seed, "season", ROWS, row -> "s" + row / 100), "split:latest");
    assertRows(row -> row >= 480, table.split().test());
  }

  @Test
  void validationAndTheRunsSchemaFollowTheSameSeries() {
    Path file = walks(1, "shop", 100, row -> "s" + row / 100);
    CsvTable table = Tables.read(file, "split:latest");
    Dataset train = table.split().train();
    Dataset validation = train.subset(HeldOut.of(train, 0.25, new Seed(1)).held());
    assertRows(row -> row % 100 >= 60 && row % 100 < 80, validation);
    Path schema = Tables.write(folder, table.schema().toJson());
    CsvTable again = Tables.read(file, "split:latest,schema:" + schema);
    assertRows(row -> row % 100 >= 80, again.split().test());
  }

  @Test
  void productsThatReturnInEachRegionAreSeriesOfTheirOwn() {
    Path file = walks(1, "product,region", 50, row -> "p" + row / 50 % 4 + ",r" + row / 200);
    assertRows(row -> row % 50 >= 40, Tables.read(file, "split:latest").split().test());
  }

  @Test
  void eachSourceKeepsTrainingRows() {
    Path file = walks(1, "gauge", 100, row -> "g" + row / 100);
    assertRows(
        row -> row % 100 >= 80, Tables.read(file, "source:gauge,split:latest").split().test());
  }

  @Test
  void independentRowsThatAreSortedByACategoryAreNoSeries() {
    Random random = new Random(1);
    double[] sizes = random.doubles(6, 0, 10).toArray();
    Path file =
        Tables.write(
            folder,
            "country,size,x,y",
            ROWS,
            row -> {
              double size = sizes[row / 100];
              String cells =
                  Doubles.join(",", size, random.nextGaussian(), size + random.nextGaussian());
              return "c" + row / 100 + "," + cells;
            });
    TableFindings found = TableFindings.of(Tables.read(file, "").split().train()).orElseThrow();
    assertEquals(List.of(), found.chosenSplit().reasons());
    assertEquals(List.of(), found.doubts());
  }

  @Test
  void aStateThatComesAndGoesBeginsNoSeries() {
    Path file = walks(1, "state", 100, row -> row / 100 % 2 == 0 ? "open" : "shut");
    assertRows(row -> row >= 480, Tables.read(file, "split:latest").split().test());
  }

  @ParameterizedTest
  @ValueSource(strings = {"findings:ignore", "isolated:true"})
  void aStoredOrIsolatedRunTestsOnTheFilesLastRows(String argument) {
    Path file = walks(1, "shop", 100, row -> "s" + row / 100);
    assertRows(row -> row >= 480, Tables.read(file, "split:latest," + argument).split().test());
  }

  @Test
  void aStoredRunStillTakesTheFilesOrderForTime() {
    Path file = walks(1, "shop", 100, row -> "s" + row / 100);

    assertRows(row -> row % 100 >= 80, Tables.read(file, "guesses:lossy").split().test());
  }
}
