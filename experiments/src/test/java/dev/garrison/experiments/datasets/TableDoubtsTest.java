package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.ShellWords;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.Tables;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.sites.SiteData;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableDoubtsTest {
  @TempDir private Path folder;
  private final SplittableRandom random = new SplittableRandom(1);

  private static TableFindings findings(Path file, String arguments) {
    return TableFindings.of(Tables.read(file, arguments).split().train()).orElseThrow();
  }

  /** Eight rows for each of 100 persons, whose label is a coin toss. */
  private Path visits(String name, String key) {
    int[] tosses = random.ints(100, 0, 2).toArray();
    return Tables.write(
        folder,
        name + ",x,y",
        800,
        k -> key.formatted(k / 8) + "," + random.nextInt(90) + "," + tosses[k / 8]);
  }

  @ParameterizedTest
  @CsvSource({
    "patient_id,P-1%03d",
    "DeviceSerial,%d",
    "subject,%d",
    "case id,%d",
    "who,n%dx",
    "tag,%d"
  })
  @Tag("gate")
  void aKeyIsNamedUntilTheSplitFollowsIt(String name, String key) {
    Path file = visits(name, key);
    TableFindings found = findings(file, "split:random");
    assertEquals(name, found.keys().getFirst().column());
    assertEquals(100, found.keys().getFirst().groups());
    assertEquals(1, found.doubts().size());
    Tables.assertSays(ShellWords.quoted("split-by:" + name), found.doubts());
    assertEquals(found.doubts(), findings(file, "split:random,drop:" + name).doubts());
    assertEquals(name, findings(file, "drop:" + name).chosenSplit().arguments().get("split-by"));
    assertEquals(List.of(), findings(file, "split-by:" + name).doubts());
  }

  @Test
  void ordinaryColumnsRaiseNoDoubtInATableThatIsSortedByItsLabel() {
    Path file =
        Tables.write(
            folder,
            "town,product_id,member,age,y",
            800,
            k ->
                "t%d,%d,%s,%d,%d"
                    .formatted(
                        random.nextInt(200),
                        random.nextInt(60),
                        random.nextBoolean(),
                        random.nextInt(40) + k / 400 * 30,
                        k / 400));
    assertEquals(List.of(), findings(file, "").doubts());
  }

  @Test
  void aRowWithoutAKeyIsAGroupOfItsOwn() {
    Path file =
        Tables.write(
            folder,
            "user_id,x,y",
            200,
            k -> (k == 9 ? "" : k / 4) + "," + random.nextInt(90) + "," + k % 2);
    Tables.assertSays("together with split-by:user_id", findings(file, "split:random").doubts());
    assertEquals(List.of(), findings(file, "split-by:user_id").doubts());
  }

  @Test
  void oneRepeatedNumberDoesNotHideAnIdentifier() {
    Path file =
        Tables.write(
            folder,
            "customer_id,x,y",
            200,
            k -> 3 * Math.max(1, k) + "," + random.nextInt(90) + "," + k / 100);
    assertEquals(Set.of("customer_id"), findings(file, "identifiers:drop").leftOut().keySet());
    assertEquals(
        Map.of("customer_id", "the key of a person or device"), findings(file, "").leftOut());
  }

  @ParameterizedTest
  @CsvSource({"moved,''", "reason%d,''", "%d,''", "1%d,0", "shut,open"})
  void aColumnThatGivesTheLabelAwayIsNamed(String left, String stayed) {
    Path file =
        Tables.write(
            folder,
            "age,after,left",
            400,
            k ->
                random.nextInt(90)
                    + ","
                    + (k % 10 == 0 ? left.formatted(k) + ",yes" : stayed + ",no"));
    List<String> doubts = findings(file, "missing:mean").doubts();
    assertEquals(1, doubts.size());
    Tables.assertSays(
        "keep it if its values are known when you predict, or else leave it out with drop:after",
        doubts);
  }

  @Test
  void aFunctionOfARealLabelIsNamed() {
    Path file =
        Tables.write(
            folder,
            "age,log,price",
            100,
            k -> random.nextInt(90) + "," + k / 10.0 + "," + Math.exp(k / 10.0));
    Tables.assertSays("column log alone nearly gives the label", findings(file, "").doubts());
  }

  @Test
  void aSummaryListsKeysOnlyOnRequest() {
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData data =
          new SiteData(
              registry, PluginSpec.parse("csv,label:y,file:" + visits("patient_id", "P-1%03d")));
      assertFalse(data.summary(5).toJson().contains("P-1"));
      assertTrue(data.with("category", "patient_id").summary(5).toJson().contains("P-1"));
    }
  }

  @Test
  void aSummaryListsCellsThatLookLikeKeysOnlyOnRequest() {
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData data =
          new SiteData(registry, PluginSpec.parse("csv,label:y,file:" + visits("fault", "E1%03d")));
      assertFalse(data.summary(5).toJson().contains("E1007"));
      assertTrue(data.with("category", "fault").summary(5).toJson().contains("E1007"));
      assertFalse(data.with("split-by", "fault").summary(5).toJson().contains("E1007"));
    }
  }

  @Test
  void trainingKeepsCellsThatLookLikeKeys() {
    assertTrue(
        Tables.read(visits("fault", "E1%03d"), "split:random").schema().toJson().contains("E1007"));
  }

  @Test
  void aSummaryKeepsAFewCodesAndTheMomentsOfNumbersThatMayBeKeys() {
    int[] labels = random.ints(60, 0, 2).toArray();
    Path file =
        Tables.write(
            folder, "lot,fault,y", 600, k -> 7 * (k / 10) + ",E100" + k % 8 + "," + labels[k / 10]);
    Tables.assertSays("column lot looks like the key", findings(file, "split:random").doubts());
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      String summary =
          new SiteData(registry, PluginSpec.parse("csv,label:y,file:" + file)).summary(5).toJson();
      assertTrue(summary.contains("E1007") && summary.contains("\"lot\""), summary);
    }
  }

  @Test
  void aSchemaListsItsMarksOfMissingCells() {
    Path file = Tables.write(folder, "sun,y", 100, k -> (k % 5 == 0 ? "" : k % 17) + "," + k % 2);
    String marked = Tables.read(file, "missing:mean").schema().toJson();
    assertTrue(marked.contains("missing(sun)"), marked);
  }
}
