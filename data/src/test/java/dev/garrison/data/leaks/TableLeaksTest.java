package dev.garrison.data.leaks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Doubles;
import dev.garrison.core.UserException;
import dev.garrison.data.leaks.InventedTables.Invented;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableLeaksTest {
  private static final int SEEDS = Tier.choose(1, 10);

  @TempDir private Path folder;

  private static TableFindings findings(Path file, String arguments) {
    return TableFindings.of(Tables.read(file, arguments).split().train()).orElseThrow();
  }

  private static List<String> notesOrRefusal(Path file) {
    try {
      return Tables.read(file, "").notes();
    } catch (UserException refusal) {
      return List.of(refusal.getMessage());
    }
  }

  private Path table(String name) throws IOException {
    return InventedTables.named(name).write(folder);
  }

  @Test
  @Tag("gate")
  void eachOfTwentyUnpredictableTablesHasItsCauseNamed() throws IOException {
    List<String> missed = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      List<Invented> tables = new InventedTables(seed).unpredictable();
      assertEquals(20, tables.size());
      for (Invented table : tables) {
        Path file = table.write(folder);
        List<String> doubts = findings(file, "split:random,isolated:true").doubts();
        boolean treated =
            notesOrRefusal(file).stream()
                .anyMatch(note ->
                    note.contains(table.cause())
                        || note.matches(
                            ".*(undoes this choice|totals:keep|looks like numbered keys).*"));
        if (!treated || doubts.stream().noneMatch(doubt -> doubt.contains(table.cause()))) {
          missed.add(table + " of seed " + seed + ": " + doubts);
        }
      }
    }
    assertEquals(List.of(), missed);
  }

  @Test
  @Tag("gate")
  void noneOfTwentyCleanTablesRaisesADoubt() throws IOException {
    List<String> alarms = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      List<Invented> tables = new InventedTables(seed).clean();
      assertEquals(20, tables.size());
      for (Invented table : tables) {
        TableFindings found = findings(table.write(folder), "");
        if (!found.doubts().isEmpty()
            || !found.chosenSplit().reasons().isEmpty()
            || !found.warnings().isEmpty()) {
          alarms.add(table + " of seed " + seed + ": " + found.doubts() + found.warnings());
        }
      }
    }
    assertEquals(List.of(), alarms);
  }

  @Test
  @Tag("gate")
  void copiesAreCountedByWhatTheModelSees() throws IOException {
    Tables.assertSays(
        "600 of 900 rows repeat", findings(table("tripled"), "split:random").doubts());
    assertEquals(List.of(), findings(table("tripled"), "split:hash").doubts());
    Path numbered = table("numbered copies");
    Tables.assertSays(
        "split:inputs, in place of split:hash", findings(numbered, "split:hash").doubts());
    assertEquals(List.of(), findings(numbered, "split:inputs").doubts());
  }

  @Test
  @Tag("gate")
  void aTestFileThatRepeatsTrainingRowsIsNamed() throws IOException {
    Path train = table("noise");
    List<String> lines = Files.readAllLines(train);
    Path test = Files.write(folder.resolve("test.csv"), lines.subList(0, 41));
    Tables.assertSays(
        "40 of the test file's 40 rows repeat", findings(train, "test-file:" + test).doubts());
    assertEquals(List.of(), findings(train, "test-file:" + table("tripled")).doubts());
  }

  @Test
  @Tag("gate")
  void copiesBesideATestFileStayTogetherInValidation() throws IOException {
    String test = "test-file:" + table("noise");
    assertTrue(findings(table("tripled"), test).review().partsCopies());
    Split split = Tables.read(table("tripled"), test + ",split:inputs").split();
    assertEquals(900, split.train().size());
    assertTrue(split.train().splitKey(0).isPresent());
  }

  @Test
  void droppingTheDateDoesNotHideTheTimeOrder() throws IOException {
    Path file = table("shuffled walks");
    for (String arguments : List.of("", "drop:sold")) {
      List<String> doubts =
          findings(file, "split:random" + (arguments.isEmpty() ? "" : "," + arguments)).doubts();
      assertEquals("latest", findings(file, arguments).chosenSplit().arguments().get("split"));
      assertEquals(1, doubts.size(), doubts::toString);
      Tables.assertSays("close in time, by column sold", doubts);
      assertFalse(doubts.get(0).contains("drop:"));
      assertEquals(
          List.of(),
          findings(file, "split:latest" + (arguments.isEmpty() ? "" : "," + arguments)).doubts());
    }
  }

  @Test
  void aTimeThatTheSplitWouldNotFindIsNamed() throws IOException {
    TableFindings found = findings(table("steps"), "split:random");
    Tables.assertSays("split:latest and split-by:t", found.doubts());
    assertEquals(Optional.of("t"), found.review().timeOrder().orElseThrow().column());
  }

  @Test
  void subtotalsAreNamedByTheirLines() throws IOException {
    Tables.assertSays(
        "lines 22, 43, 64, 85, 106 and 15 more hold the sums of other rows, as in column y",
        Tables.read(table("subtotals"), "").notes());
    Tables.assertSays(
        "lines 2, 23, 44, 65, 86 and 15 more", Tables.read(table("totals above"), "").notes());
  }

  @Test
  void aTotalIsFoundAmongTheRowsOfItsCategory() {
    // The last eight rows are the totals of the branches
    IntUnaryOperator amount = k -> 100 + k * k % 97;
    Path file =
        Tables.write(
            folder,
            "branch,y",
            48,
            k ->
                "b%d,%d"
                    .formatted(
                        k % 8,
                        k < 40
                            ? amount.applyAsInt(k)
                            : IntStream.range(0, 5).map(j -> 8 * j + k % 8).map(amount).sum()));
    Tables.assertSays("lines 42, 43, 44, 45, 46 and 3 more", Tables.read(file, "").notes());
  }

  @Test
  void columnsThatGrowTogetherAreInTimeOrder() {
    Random random = new Random(1);
    double[] sums = new double[3];
    Path file =
        Tables.write(
            folder,
            "a,b,y",
            200,
            k -> {
              Arrays.setAll(sums, column -> sums[column] + random.nextDouble());
              return Doubles.join(",", sums);
            });
    Tables.assertSays("split:latest", findings(file, "split:random").doubts());
  }

  @Test
  void aColumnOfGroupsIsNamedWhateverItIsCalled() throws IOException {
    Tables.assertSays(
        "keep each group together with split-by:farm",
        findings(new InventedTables(1).farms().write(folder), "").doubts());
  }

  @Test
  void aWavyLabelOfFewInputsMakesNoGroups() {
    Random random = new Random(1);
    for (int rows : new int[] {300, 800, 2500}) {
      Path file =
          Tables.write(
              folder,
              "a,b,c,y",
              rows,
              k -> {
                double a = random.nextGaussian();
                double b = random.nextGaussian();
                double c = a + random.nextGaussian() / 10;
                return Doubles.join(",", a, b, c, Math.sin(3 * a) * Math.cos(2 * b));
              });
      assertEquals(List.of(), findings(file, "").doubts());
    }
  }

  @Test
  void aClusterForEachClassIsNoGroup() {
    Random random = new Random(1);
    double[] centres = random.doubles(60, 0, 50).toArray();
    IntFunction<Double> near = k -> centres[k % 60] + random.nextGaussian();
    Path file =
        Tables.write(
            folder,
            "a,b,c,y",
            400,
            k ->
                near.apply(3 * k)
                    + ","
                    + near.apply(3 * k + 1)
                    + ","
                    + near.apply(3 * k + 2)
                    + ",c"
                    + k % 20);
    assertEquals(List.of(), findings(file, "").doubts());
  }

  @Test
  void totalsOfTotalsAreNamedToo() {
    List<String> rows = new ArrayList<>(List.of("units,y"));
    int all = 0;
    for (int group = 0; group < 4; group++) {
      int sum = 0;
      for (int k = 0; k < 4; k++) {
        int amount = 100 + 37 * group + 11 * k * k;
        rows.add(k + "," + amount);
        sum += amount;
      }
      rows.add("6," + sum);
      all += sum;
    }
    rows.add("24," + all);
    Tables.assertSays(
        "lines 6, 11, 16, 21, 22 hold",
        Tables.read(Tables.write(folder, String.join("~", rows)), "task:regression").notes());
  }

  @Test
  void numbersThatActAsCodesAreNamedWhateverTheirColumnIsCalled() throws IOException {
    for (String name : List.of("store_id", "filiale")) {
      Path file = new InventedTables(1).stores(name).write(folder);
      Tables.assertRefuses("category:" + name, () -> findings(file, ""));
      Tables.assertSays("say category:" + name, findings(file, "split:random").warnings());
      assertEquals(List.of(), findings(file, "category:" + name).warnings());
      assertEquals(List.of(), findings(file, "number:" + name).warnings());
    }
  }
}
