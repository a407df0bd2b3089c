package dev.garrison.data.items;

import static dev.garrison.data.tables.Tables.assertRefuses;
import static dev.garrison.data.tables.Tables.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.datasets.Split;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads tables in which several raters answer for one item. */
class TableItemsTest {
  @TempDir private Path folder;

  /** Reads all rows as training rows, in the file's order. */
  private Dataset read(List<String> rows, String arguments) {
    Path file = Tables.write(folder, "rater,x,y~" + String.join("~", rows));
    return Tables.read(file, "source:rater,number:x,test-file:" + file + arguments).split().train();
  }

  private static String labels(Dataset rows, int count) {
    return IntStream.range(0, count)
        .mapToObj(row -> String.valueOf("abc".charAt((int) rows.target(row))))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "pqrs, aaab, 1, aaaa",
    "pqrs, aaab, 2, aaab",
    "pqrst, aaabc, 1, aaaaa",
    "pqrs, aabb, 0, aabb",
    // A source counts once, however many rows it has
    "ppppq, aaaab, 0, aaaab",
    // One that contradicts itself abstains
    "ppqr, abbb, 1, bbbb",
    "ppqr, abbb, 2, abbb"
  })
  void aClassMustLeadByMoreThanFSources(String raters, String answers, int f, String expected) {
    List<String> rows = new ArrayList<>();
    for (int k = 0; k < raters.length(); k++) {
      rows.add(raters.charAt(k) + ",0," + answers.charAt(k));
    }
    rows.addAll(List.of("p,1,a", "q,2,b", "r,3,c"));
    Dataset own = read(rows, "");
    MajorityLabels majority = new MajorityLabels(own, f);
    assertEquals(expected + "abc", labels(majority, rows.size()));
    assertSame(
        own, majority.subset(new int[] {0}).rowSources().orElseThrow().origin().orElseThrow());
  }

  @Test
  void fSourcesCanGiveAnHonestRowOnlyItsOwnClassOrTheHonestPlurality() {
    Random random = new Random(1);
    int items = 300;
    int honest = 6;
    List<String> rows = new ArrayList<>();
    int[][] votes = new int[items][3];
    for (int row = 0; row < items * honest; row++) {
      int answer = random.nextBoolean() ? 0 : random.nextInt(3);
      votes[row / honest][answer]++;
      rows.add("h%d,%d,%s".formatted(row % honest, row / honest, "abc".charAt(answer)));
    }
    for (int row = 0; row < 4 * items; row++) {
      int answer = random.nextInt(8) == 0 ? 2 : 1;
      rows.add("bad%d,%d,%s".formatted(row % 2, random.nextInt(items), "abc".charAt(answer)));
    }
    Dataset own = read(rows, "");
    Dataset majority = new MajorityLabels(own, 2);
    int[] changed =
        IntStream.range(0, items * honest)
            .filter(row -> majority.target(row) != own.target(row))
            .toArray();
    assertTrue(changed.length > 50);
    for (int row : changed) {
      int[] counts = votes[row / honest];
      int winner = counts[(int) majority.target(row)];
      assertEquals(1, IntStream.of(counts).filter(count -> count >= winner).count());
    }
  }

  @Test
  void aColumnNamesTheItemsBesideATestFileThatLacksIt() {
    Path train = Tables.write(folder, "item,x,y", 12, k -> "i%d,%d,%d".formatted(k / 4, k, k % 2));
    Path test = Tables.write(folder, "x,y~1,0~2,1");
    Split split = Tables.read(train, "split-by:item,test-file:" + test).split();
    Items items = Items.of(split.train());
    assertEquals(List.of(3, 1, 2), List.of(items.count(), items.itemOf(7), split.test().size()));
    assertFalse(items.haveEqualInputs());
  }

  @Test
  void theKeysOfAHashedSplitAreNoItems() {
    Path file =
        Tables.write(folder, "rater,x,y", 90, k -> "r%d,%d,%d".formatted(k % 9, k / 9, k % 2));
    Items items = Items.of(Tables.read(file, "source:rater,number:x,split:hash").split().train());
    assertEquals(10, items.count());
  }

  private List<String> warnings(String sources) {
    Random random = new Random(1);
    Path file =
        Tables.write(
            folder,
            "task,rater,size,seconds,y",
            300,
            k ->
                "t%d,r%d,%d.5,%.3f,%d"
                    .formatted(
                        k / 3,
                        (sources.equals("each") ? k : k / 3) % 7,
                        k / 3,
                        random.nextDouble(),
                        random.nextInt(2)));
    Dataset train = Tables.read(file, "source:rater,split-by:task").split().train();
    return TableFindings.of(train).orElseThrow().warnings();
  }

  @Test
  void anInputThatDiffersBetweenTheAnswersForOneItemGetsAWarning() {
    List<String> warnings = warnings("each");
    assertSays("column seconds differs between the rows of one item", warnings);
    assertSays("say drop:seconds", warnings);
    assertFalse(warnings.toString().contains("column size"), warnings::toString);
    assertFalse(warnings("one").toString().contains("one item"));
  }

  @ParameterizedTest
  @CsvSource({"'label:ann,source:rater'", "'label:ann,source:bo'", "label:ann+bo+cy"})
  void aColumnForEachRaterIsRefusedWithTheWayToReshapeIt(String arguments) {
    Path file =
        Tables.write(
            folder, "x,ann,bo,cy", 20, k -> "%d,%d,%d,%d".formatted(k, k % 2, k / 10, k / 2 % 2));
    assertRefuses("table.melt(", () -> Tables.read(file, arguments));
  }

  @Test
  void majorityLabelsNeedSources() {
    CsvTable table = Tables.read(Tables.write(folder, "x,y", 20, k -> k + "," + k % 2), "");
    assertRefuses("needs --source", () -> table.withMajority(OptionalInt.of(1)));
  }
}
