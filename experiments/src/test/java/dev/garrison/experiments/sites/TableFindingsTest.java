package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.LoggedWarnings;
import dev.garrison.data.tables.TableCache;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.inference.ShardOrigin;
import dev.garrison.data.tables.inference.SummaryMerge;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.shards.Manifest;
import dev.garrison.experiments.shards.ManifestMaker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The reader acts on what it establishes about a table, whichever way the table is read. */
class TableFindingsTest extends SiteTables {
  private final Random random = new Random(1);

  enum Way {
    LEARNT,
    BY_ITS_SCHEMA,
    REHEARSAL,
    SITE
  }

  private static CsvTable learn(Path file, String... arguments) {
    SiteTableArguments given =
        data(file, arguments).with("label", "last").spec().bind(SiteTableArguments.class);
    return CsvTable.read(given.choices(), given.reading(), given.further(), new TableCache());
  }

  private Path schemaOf(CsvTable table) throws IOException {
    return write("learnt.json", table.split().train().annotations().toJson(table.schema()));
  }

  /** A site gets a schema that says nothing of the findings. */
  private Split read(Way way, Path file, String... arguments) throws IOException {
    CsvTable table = learn(file, arguments);
    Path bare = write("bare.json", table.schema().toJson());
    return switch (way) {
      case LEARNT -> table.split();
      case BY_ITS_SCHEMA -> learn(file, "schema:" + schemaOf(table)).split();
      case REHEARSAL -> data(file, arguments).readAtSite(bare);
      case SITE -> data(file, arguments).readAtSite(bare, Files.createTempDirectory(dir, "home"));
    };
  }

  /** Returns the rows' numbers from 0 on. */
  private static Set<Integer> numbers(Dataset rows) {
    return IntStream.range(0, rows.size())
        .mapToObj(k -> Integer.parseInt(rows.source(k).orElseThrow()) - 2)
        .collect(Collectors.toSet());
  }

  private static Set<Integer> all(Split split) {
    return Sets.union(numbers(split.train()), numbers(split.test()));
  }

  private static Set<Integer> groups(Dataset rows, int size) {
    return numbers(rows).stream().map(row -> row / size).collect(Collectors.toSet());
  }

  private static boolean keepsTogether(Split split, int size) {
    return Collections.disjoint(groups(split.train(), size), groups(split.test(), size));
  }

  private static void assertSaysOnce(String part, CsvTable table) {
    assertEquals(
        1,
        table.notes().stream().filter(note -> note.contains(part)).count(),
        table.notes()::toString);
  }

  private String noise() {
    return random.nextInt(10_000) / 100.0 + "," + (random.nextBoolean() ? "yes" : "no");
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void anAddedRowMovesNoOther(Way way) throws IOException {
    List<String> rows = IntStream.range(0, 301).mapToObj(k -> noise()).toList();
    Split january = read(way, table("january.csv", "x,ill", 300, k -> rows.get(k + 1)));
    Split february = read(way, table("february.csv", "x,ill", 301, k -> rows.get((k + 1) % 301)));
    assertEquals(numbers(january.test()), Sets.difference(numbers(february.test()), Set.of(300)));
    assertEquals(60, january.test().size(), 21, "three standard deviations");
  }

  @Test
  void aTableOfFewCombinationsIsTestedOnAllOfThem() throws IOException {
    Split split =
        learn(table("few.csv", "a,b,y", 400, k -> k % 2 + "," + k % 3 + "," + k % 2)).split();
    assertEquals(6, Set.copyOf(rows(split.test())).size());
  }

  @Test
  void theSmallestTableHasBothParts() throws IOException {
    for (int seed = 0; seed < 10; seed++) {
      Split split =
          learn(write("two.csv", "x,y\n1,a\n2,b\n"), "data-seed:" + seed, "scale:false").split();
      assertEquals(List.of(1, 1), List.of(split.train().size(), split.test().size()));
    }
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void aPatientIsOnOneSide(Way way) throws IOException {
    Path file =
        table("visits.csv", "patient_id,x,ill", 640, k -> "P-" + (1000 + k / 8) + "," + noise());
    assertTrue(keepsTogether(read(way, file), 8));
    assertFalse(keepsTogether(read(way, file, "split:random"), 8));
    assertSaysOnce("patient_id", learn(file, "drop:patient_id"));
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void copiesAreOnOneSide(Way way) throws IOException {
    List<String> rows =
        IntStream.range(0, 200).mapToObj(k -> random.nextInt(999) + "," + noise()).toList();
    assertTrue(
        keepsTogether(read(way, table("copies.csv", "w,x,ill", 600, k -> rows.get(k / 3))), 3));
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void aTimeSeriesIsTestedOnItsLatestRows(Way way) throws IOException {
    double[] walks = new double[2];
    Path file =
        table(
            "prices.csv",
            "date,x,price",
            500,
            k ->
                LocalDate.of(2023, 1, 1).plusDays(k)
                    + ","
                    + (walks[0] += random.nextGaussian())
                    + ","
                    + (walks[1] += random.nextGaussian()));
    assertEquals(400, Collections.min(numbers(read(way, file).test())));
    assertTrue(Collections.min(numbers(read(way, file, "split:random").test())) < 100);
    assertSaysOnce("split:random undoes", learn(file));
  }

  /** Rows 100, 201 and 302 hold their regions' totals, and the last row the total of all. */
  private Path shops() throws IOException {
    List<String> rows = new ArrayList<>();
    long[] all = new long[2];
    for (String region : List.of("east", "north", "south")) {
      long[] sums = new long[2];
      for (int k = 0; k < 100; k++) {
        int staff = 2 + random.nextInt(200);
        int revenue = 120 * staff + random.nextInt(20_000);
        rows.add(region + "," + staff + "," + revenue);
        sums[0] += staff;
        sums[1] += revenue;
      }
      rows.add(region + " total," + sums[0] + "," + sums[1]);
      all[0] += sums[0];
      all[1] += sums[1];
    }
    rows.add("Total," + all[0] + "," + all[1]);
    return table("shops.csv", "region,staff,revenue", rows.size(), rows::get);
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void totalsAreLeftOut(Way way) throws IOException {
    Path file = shops();
    Set<Integer> read = all(read(way, file));
    assertEquals(300, read.size());
    assertTrue(Collections.disjoint(read, Set.of(100, 201, 302, 303)));
    assertEquals(304, all(read(way, file, "totals:keep", "number:staff+revenue")).size());
    assertEquals(1, learn(file).notes().size(), learn(file).notes()::toString);
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void totalsWithEmptyCellsDecideNothing(Way way) throws IOException {
    List<String> lines = new ArrayList<>();
    long costs = 0;
    long revenues = 0;
    for (int k = 0; k < 200; k++) {
      int cost = random.nextInt(9000);
      int revenue = cost + random.nextInt(20_000);
      String region = random.nextBoolean() ? "east" : "west";
      lines.add(region + "," + random.nextInt(999) + "," + cost + "," + revenue);
      costs += cost;
      revenues += revenue;
    }
    String header = "region,area,cost,revenue";
    Path clean = table("clean.csv", header, 200, lines::get);
    for (String last : List.of("Total,,," + revenues, ",,," + revenues, "Total,," + costs + ",")) {
      Path file = table("summed.csv", header, 201, k -> k < 200 ? lines.get(k) : last);
      for (String missing : List.of("data-seed:1", "missing:mean", "missing:drop")) {
        Split expected = read(way, clean, missing);
        Split split = read(way, file, missing);
        assertEquals(rows(expected.train()), rows(split.train()), last);
        assertEquals(rows(expected.test()), rows(split.test()), last);
        CsvTable table = learn(file, missing);
        assertEquals(learn(clean, missing).schema(), table.schema());
        assertSaysOnce("line 202 holds the sums", table);
        assertEquals(1, table.notes().size(), table.notes()::toString);
      }
      assertSaysOnce("missing", learn(file, "findings:ignore", "missing:drop"));
    }
  }

  @Test
  void anIsolatedReadingOnlyWarnsOfTotals() throws IOException {
    CsvTable table = learn(shops(), "isolated:true");
    assertEquals(304, all(table.split()).size());
    assertSaysOnce("delete such totals", table);
  }

  @Test
  void aRowOfTotalsThatStaysGetsOneWarning() throws IOException {
    int[] costs = random.ints(200, 0, 9000).toArray();
    String total = "Total," + IntStream.of(costs).sum();
    Path file =
        table(
            "summed.csv", "region,cost", 201, k -> k < 200 ? "r" + k % 5 + "," + costs[k] : total);
    try (LoggedWarnings log = new LoggedWarnings()) {
      learn(file, "isolated:true");
      assertEquals(1, log.lines().size(), log.lines()::toString);
      assertTrue(log.lines().get(0).contains("line 202 holds the sums"), log.lines()::toString);
    }
  }

  /** Every seventh temperature is -999, and every fiftieth load -9999. */
  private Path sensor() throws IOException {
    IntFunction<String> row =
        k -> {
          double temperature = 10 + random.nextInt(2000) / 100.0;
          return (k % 7 == 0 ? -999 : temperature)
              + ","
              + random.nextInt(999)
              + ","
              + (k % 50 == 0 ? -9999 : 3 * temperature);
        };
    return table("sensor.csv", "temperature,humidity,load", 500, row);
  }

  private static long missingTemperatures(Split split) {
    return List.of(split.train(), split.test()).stream()
        .flatMap(rows -> IntStream.range(0, rows.size()).mapToObj(k -> rows.cells(k).orElseThrow()))
        .filter(cells -> Double.isNaN(cells[0]))
        .count();
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void placeholdersCountAsMissing(Way way) throws IOException {
    Path file = sensor();
    Split split = read(way, file);
    assertEquals(490, all(split).size());
    assertEquals(70, missingTemperatures(split));
    assertEquals(rows(learn(file).split().test()), rows(split.test()));
    assertEquals(0, missingTemperatures(read(way, file, "number:temperature")));
  }

  @Test
  void predictionsKnowThePlaceholders() throws IOException {
    Path file = schemaOf(learn(sensor()));
    Schema schema = Schema.read(file);
    SchemaAnnotations annotations = SchemaAnnotations.read(file);
    Path input = write("new.csv", "temperature,humidity\n,5\n-999.0,5\n");
    float[] inputs = new float[6];
    try (TableReader reader = TableReader.open(input, schema, annotations, "", Optional.empty());
        ExampleEncoder encoder = new ExampleEncoder(schema, annotations)) {
      assertEquals(2, reader.read(inputs, 2));
      assertArrayEquals(new float[] {0, inputs[1], 0, 0, inputs[1], 1}, inputs);
      assertArrayEquals(
          new float[] {0, inputs[1], 1},
          encoder.encode(Map.of("temperature", -999, "humidity", 5)));
    }
  }

  @Test
  void summariesAndShardsRecordThePlaceholders() throws IOException {
    Path file = sensor();
    Map<String, List<Double>> wanted =
        Map.of("temperature", List.of(-999.0), "load", List.of(-9999.0));
    String summary = data(file, "label:load").summary(5).toJson();
    String merged =
        new SummaryMerge(Map.of("a", TableSummary.read(write("a.json", summary))), 0, 0).toJson();
    assertEquals(wanted, SchemaAnnotations.parse(merged, "merged").treatment().placeholders());
    Manifest manifest = ManifestMaker.of(PluginSpec.parse("csv,label:load,file:" + file));
    assertEquals(wanted, manifest.annotations().treatment().placeholders());
    assertEquals(60, ((Label.Value) manifest.schema().label()).scaling().mean(), 3, "of 30 to 90");
  }

  private Path risks(String name, IntFunction<String> label) throws IOException {
    return table(name, "age,risk", 200, k -> age(k) + "," + label.apply(random.nextInt(60)));
  }

  private static List<String> classes(Schema schema) {
    return ((Label.Classes) schema.label()).names();
  }

  @Test
  void classesThatDifferOnlyInCaseAreOneIfTheUserSaysSo() throws IOException {
    Path file = risks("mixed.csv", k -> k % 2 == 0 ? "low" : k % 5 == 0 ? "high" : "High");
    assertEquals(List.of("High", "low"), classes(learn(file, "ignore-case:true").schema()));
    assertSaysOnce("category:risk keeps", learn(file, "ignore-case:true"));
    assertEquals(List.of("High", "high", "low"), classes(learn(file, "category:risk").schema()));
    Map<String, TableSummary> sites = new HashMap<>();
    sites.put("a", data(file, "label:risk", "ignore-case:true").summary(5));
    sites.put("b", data(risks("b.csv", k -> k % 2 == 0 ? "LOW" : "HIGH"), "label:risk").summary(5));
    assertRefused(
        "to one spelling if they are one class, or to different names",
        () -> new SummaryMerge(sites, 0, 0));
    // A site that can be outvoted neither stops the merge nor names the classes
    sites.put("c", sites.get("a"));
    assertEquals(
        List.of("High", "low"),
        classes(Schema.parse(new SummaryMerge(sites, 0, 1).toJson(), "merged")));
  }

  @Test
  void sitesSpellYesAndNoAsTheyLike() throws IOException {
    Map<String, TableSummary> sites =
        Map.of(
            "a", data(risks("a.csv", k -> k % 2 == 0 ? "yes" : "no"), "label:risk").summary(5),
            "b", data(risks("b.csv", k -> k % 2 == 0 ? "YES" : "NO"), "label:risk").summary(5));
    assertEquals(2, classes(Schema.parse(new SummaryMerge(sites, 0, 0).toJson(), "merged")).size());
  }

  @ParameterizedTest
  @CsvSource({
    "cap,regression,y,filter such rows out",
    "typo,regression,y,correct it if it is mistyped",
    "cases,classification,y,spell them alike",
    "keys,regression,ref,end its name with _id"
  })
  void aProgramsTableIsRefusedUntilItsUserDecides(
      String finding, String task, String column, String remedy) throws IOException {
    IntFunction<Object> label =
        k ->
            switch (finding) {
              case "cap" -> k % 10 == 3 ? 99999 : random.nextInt(4000);
              case "typo" -> k == 3 ? 1234567 : random.nextInt(4000);
              case "cases" -> "CcDd".charAt(k % 4);
              default -> random.nextInt(4000);
            };
    Path file =
        table(
            "typed.csv",
            "ref,x,y",
            240,
            k ->
                "P-%d,%d,%s"
                    .formatted(
                        1000 + k % (finding.equals("keys") ? 40 : 3),
                        random.nextInt(900),
                        label.apply(k)));
    PluginSpec data =
        PluginSpec.parse("csv,label:y,missing:mean,category:ref,task:" + task + ",file:" + file);

    assertRefused(
        remedy, () -> ManifestMaker.schemaOfTyped(data, ShardOrigin.TYPED_TABLE, Set.of()));
    String accepted = ManifestMaker.schemaOfTyped(data, ShardOrigin.TYPED_TABLE, Set.of(column));
    assertEquals(
        SchemaAnnotations.parse(accepted, "typed").treatment().placeholdersOf(column), List.of());
  }

  private Path tickets(String label, IntFunction<Integer> number) throws IOException {
    return table(
        "tickets.csv",
        "topic,length," + label,
        720,
        k -> {
          int topic = random.nextInt(24);
          return "t" + topic + "," + random.nextInt(900) + "," + number.apply(topic);
        });
  }

  @Test
  void aLabelOfCodesNeedsItsTask() throws IOException {
    String remedies = "task:classification if they are classes, or task:regression";
    Path file = tickets("y", topic -> 100 + topic * 389 % 900);
    assertRefused(remedies, () -> learn(file));
    assertRefused(remedies, () -> data(file, "label:y").summary(5));
    assertRefused(remedies, () -> ManifestMaker.of(PluginSpec.parse("csv,label:y,file:" + file)));
    assertEquals(24, classes(learn(file, "task:classification").schema()).size());
    assertFalse(learn(file, "task:regression").schema().shape().isClassification());
    assertRefused(remedies, () -> learn(tickets("department", topic -> random.nextInt(40))));
  }

  @Test
  void aCountIsARegression() throws IOException {
    Path file = tickets("visits", topic -> 2 * topic + random.nextInt(12));
    assertFalse(learn(file).schema().shape().isClassification());
  }

  @Test
  void aRehearsalStopsAtAColumnThatIsFarOff() throws IOException {
    Path months = table("months.csv", "age,sex,ill", 100, k -> 12 * age(k) + "," + k % 2 + ",no");
    assertRefused("mapping:FILE, or add accept:age", () -> data(months).readAtSite(schema()));
    assertEquals(100, all(data(months, "accept:age").readAtSite(schema())).size());
  }
}
