package dev.garrison.data.leaks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.Tables;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartialLeaksTest {
  @TempDir private Path folder;
  private final Random random = new Random(1);

  /** Returns the warnings on a table whose column c and label both follow from a draw below 100. */
  private List<String> warnings(IntFunction<Object> cell, IntFunction<Object> label) {
    Path file =
        Tables.write(
            folder,
            "c,x,y",
            600,
            k -> {
              int draw = random.nextInt(100);
              return cell.apply(draw) + "," + random.nextDouble() + "," + label.apply(draw);
            });
    return TableFindings.of(Tables.read(file, "missing:mean").split().train())
        .orElseThrow()
        .doubts();
  }

  private List<String> ofMoods(IntFunction<Object> cell) {
    return warnings(cell, k -> k < 60 ? "angry" : k < 82 ? "neutral" : "glad");
  }

  @Test
  void aColumnThatSetsOneClassApartIsNamed() {
    String finding = "column c alone nearly gives the class \"angry\"";
    Tables.assertSays(finding, ofMoods(k -> k < 60 ? "reason" + k % 3 : ""));
    Tables.assertSays(finding, ofMoods(k -> k < 60 ? "reason" + k % 3 : "fine" + k % 2));
    Tables.assertSays(finding, ofMoods(k -> k < 60 ? random.nextDouble() : 0));
    Tables.assertSays(
        finding + " wherever it is known", ofMoods(k -> k < 30 ? "reason" + k % 3 : ""));
  }

  private List<String> ofText(IntFunction<String> word, IntFunction<Object> label) {
    Path file =
        Tables.write(
            folder,
            "c,x,y",
            600,
            row -> {
              int draw = random.nextInt(100);
              String filler =
                  " a%d b%d c%d"
                      .formatted(random.nextInt(30), random.nextInt(30), random.nextInt(30));
              return word.apply(draw)
                  + filler
                  + ","
                  + random.nextDouble()
                  + ","
                  + label.apply(draw);
            });
    return TableFindings.of(Tables.read(file, "text:c").split().train()).orElseThrow().doubts();
  }

  @Test
  void wordsAreNamedOnlyIfTheyNearlyGiveTheLabel() {
    String finding = "column c alone nearly gives the label,";
    Tables.assertSays(finding, ofText(k -> "w" + k / 25, k -> k < 50));
    Tables.assertSays(finding, ofText(k -> "w" + k / 5, k -> k < 5));
    Tables.assertSays(finding, ofText(k -> "w" + k / 5, k -> k + 1000.5));
    assertEquals(List.of(), ofText(k -> "w" + k / 25, k -> k < 60));
    assertEquals(List.of(), ofText(k -> "w", k -> k < 3));
    assertEquals(List.of(), ofText(k -> "w" + k / 50, k -> k + 0.5));
  }

  @Test
  void knownCellsAreJudgedAlone() {
    String finding = "gives the label wherever it is known";
    for (String gap : List.of("", "-9999")) {
      Tables.assertSays(finding, warnings(k -> random.nextBoolean() ? gap : k / 25, k -> k < 50));
      Tables.assertSays(finding, warnings(k -> random.nextBoolean() ? gap : k, k -> k + 0.5));
    }
    Tables.assertSays(
        finding, warnings(k -> random.nextBoolean() ? "unknown" : "type" + k / 25, k -> k < 50));
  }

  @Test
  void binsOfTheLabelAreNamed() {
    Tables.assertSays("the label's range", warnings(k -> "band" + k / 34, k -> k + 0.5));
    Tables.assertSays("the label's range", warnings(k -> k < 60 ? "low" : "high", k -> k / 20));
  }

  @Test
  void goodMeasurementsAndUnrelatedGapsAreNoLeaks() {
    assertEquals(List.of(), ofMoods(k -> (k < 60 ? 1 : 5) + random.nextDouble()));
    assertEquals(List.of(), ofMoods(k -> random.nextInt(10) < (k < 60 ? 8 : 2) ? "w" + k % 3 : ""));
    assertEquals(List.of(), warnings(k -> random.nextInt(8) == 0 ? "w" + k % 2 : "", k -> k < 98));
    assertEquals(List.of(), warnings(k -> "band" + k / 34, k -> k + 10 * random.nextDouble()));
  }
}
