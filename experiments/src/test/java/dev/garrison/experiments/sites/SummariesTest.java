package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.data.tables.inference.SummaryMerge;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SummariesTest extends SiteTables {
  private static final String SEX =
      "{name: sex, kind: category, count: 20, categories: {F: 10, M: 10}}";
  private static final String CLASSES = "no: 10, yes: 10";

  @Test
  void aSummaryHasMomentsAndNothingRare() throws IOException {
    Path file =
        table(
            "t.csv",
            "name,age,ward,dose,blank,ill",
            12,
            k ->
                "p%s,%s,%s,%s,,yes"
                    .formatted(k, 40 + k % 2 * 20, k < 4 ? "rare" : "usual", k < 4 ? "7" : ""));
    String stored =
        """
        {
          "format": 3,
          "rows": 12,
          "min-count": 5,
          "columns": [
            {"name": "age", "kind": "number", "count": 12, "mean": 50.0, "deviation": 10.0},
            {"name": "ward", "kind": "category", "count": 12, "categories": {"usual": 8}},
            {"name": "dose", "kind": "withheld"},
            {"name": "blank", "kind": "withheld"}
          ],
          "label": {"name": "ill", "kind": "category", "count": 12, "categories": {"yes": 12}}
        }
        """;
    assertEquals(stored, data(file, "label:ill", "drop:name").summary(5).toJson());
    assertEquals(stored, TableSummary.read(write("s.json", stored)).toJson());
    assertRefused("upgrade Garrison", () -> TableSummary.read(write("s.json", "{format: 4}")));
  }

  private static String ages(Object mean, Object deviation) {
    return "{name: age, kind: number, count: 20, mean: %s, deviation: %s}"
        .formatted(mean, deviation);
  }

  private TableSummary summary(String classes, String... columns) throws IOException {
    return TableSummary.read(
        write(
            "s.json",
            "{format: 1, rows: 20, 'min-count': 5, columns: [%s], label: {name: ill, kind: category, count: 20, categories: {%s}}}"
                .formatted(String.join(",", columns), classes)));
  }

  private static SummaryMerge merge(int f, List<TableSummary> all) {
    Map<String, TableSummary> named = new LinkedHashMap<>();
    all.forEach(one -> named.put("s" + named.size(), one));
    return new SummaryMerge(named, 0, f);
  }

  private static Map<String, Column> columns(SummaryMerge merge) {
    return Maps.uniqueIndex(
        ((TableInputs) Schema.parse(merge.toJson(), "merged").inputs()).columns(), Column::name);
  }

  @Test
  void agesInDaysAreNamedAndDoNotMoveTheScaling() throws IOException {
    SummaryMerge merge =
        merge(
            1,
            List.of(
                summary(CLASSES, ages(44, 8), SEX),
                summary(CLASSES, ages(50, 9), SEX),
                summary(CLASSES, ages(17000, 2900))));
    // The spreads around 50 are 10, 9 and about 17,000
    assertEquals(new Scaling(50, 10), ((Column.Numeric) columns(merge).get("age")).scaling());
    assertEquals(
        List.of(
            List.of("s2", "age", "far off the scale: 17000 ± 2900"),
            List.of("s2", "sex", "absent, which stops the site")),
        merge.differences());
  }

  @Test
  @Tag("gate")
  void colludingSummariesInventNothingRemoveNothingAndKeepTheScalingInRange() throws IOException {
    double[] hostile = {0, 1e-300, 1, 50, 1e100};
    for (int seed = 0; seed < 100; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int f = random.nextInt(1, 4);
      List<TableSummary> all = new ArrayList<>();
      for (int honest = f + random.nextInt(1, 4); honest > 0; honest--) {
        all.add(summary(CLASSES, ages(random.nextInt(45, 56), random.nextInt(8, 13)), SEX));
      }
      for (int liar = 0; liar < f; liar++) {
        all.add(
            summary(
                "fake: 2000000000, Fake: 9, FAKE: 9, YES: 9",
                SEX.replace("sex", "invented"),
                SEX.replace("F: 10, M", "x: 9, X: 9, '7': 9, '7.0'"),
                random.nextInt(4) == 0
                    ? SEX.replace("sex", "AGE")
                    : ages(
                        hostile[random.nextInt(5)] * (random.nextBoolean() ? 1 : -1),
                        hostile[random.nextInt(5)])));
      }
      SummaryMerge merge = merge(f, all);
      String about = "seed " + seed + ": " + merge.toJson();
      assertEquals(Set.of("age", "sex"), columns(merge).keySet(), about);
      assertEquals(
          new Column.Categorical("sex", ImmutableList.of("F", "M")),
          columns(merge).get("sex"),
          about);
      assertEquals(
          new Label.Classes("ill", ImmutableList.of("no", "yes")),
          Schema.parse(merge.toJson(), "").label(),
          about);
      Scaling scaling = ((Column.Numeric) columns(merge).get("age")).scaling();
      // An honest site's spread around an honest mean is at most hypot(12, 10)
      assertTrue(
          Math.abs(scaling.mean() - 50) <= 5
              && scaling.deviation() >= 8
              && scaling.deviation() < 16,
          about);
      assertEquals(merge.toJson(), merge(f, Lists.reverse(all)).toJson(), about);
    }
  }

  @Test
  void aTinyDeviationCannotHideAmongConstantColumns() throws IOException {
    List<TableSummary> all = new ArrayList<>();
    for (double deviation : new double[] {0, 0, 1e-30, 0.3, 0.3}) {
      all.add(summary(CLASSES, ages(0, deviation), SEX));
    }
    assertEquals(
        new Scaling(0, 0.3), ((Column.Numeric) columns(merge(1, all)).get("age")).scaling());
    assertEquals(Set.of("sex"), columns(merge(1, all.subList(0, 4))).keySet());
  }

  @Test
  void impossibleSummariesAndMergesAreRefused() throws IOException {
    assertRefused("expected a number", () -> summary(CLASSES, ages("NaN", 1)));
    assertRefused("expected a number", () -> summary(CLASSES, ages(1e308, 1)));
    assertRefused("expected a number", () -> summary(CLASSES, ages(1, -1)));
    assertRefused("occurs twice", () -> summary(CLASSES, SEX, SEX.replace("sex", "Sex")));
    TableSummary one = summary("yes: 20", SEX);
    assertRefused("n >= 2f + 1", () -> merge(1, List.of(one, one)));
    assertRefused("two of its classes", () -> merge(1, List.of(one, one, summary(CLASSES, SEX))));
  }
}
