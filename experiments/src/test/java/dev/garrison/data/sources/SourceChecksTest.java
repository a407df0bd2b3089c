package dev.garrison.data.sources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the facts about a source, and what it takes to call it faulty. */
@Tag("gate")
class SourceChecksTest {
  private static final String STATIONS = "source,day,wind,temperature,height,shift,y";

  private final Random random = new Random(1);
  @TempDir private Path folder;

  private SourceAudit audit(String header, List<String> rows) throws IOException {
    Path file = Files.writeString(folder.resolve("t.csv"), header + "\n" + String.join("\n", rows));
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Experiment.KIND, Model.KIND, Partition.KIND), List.of())) {
      PluginSpec table = PluginSpec.parse("csv,label:y,source:source,missing:mean,file:" + file);
      return SourceAudit.of(Experiment.create(registry, table, new Seed(0)).train());
    }
  }

  /** Eight hotels have a summer season. The ninth has a level, a season or a noise of its own. */
  @ParameterizedTest
  @CsvSource({"0, 2, DIFFERS", "100, 2, DIFFERS", "0, 40, RANDOM_LABELS", "300, 40, DIFFERS"})
  void labelsAreNotRandomIfTheirSourceMakesThemPredictable(
      double ownSeason, double noise, Diagnosis expected) throws IOException {
    List<String> rows = new ArrayList<>();
    for (int row = 0; row < 9 * 200; row++) {
      double day = 2 * random.nextDouble() - 1;
      double guests =
          row % 9 == 0
              ? 250 + ownSeason * day * day + noise * random.nextGaussian()
              : 300 + 100 * day + 10 * random.nextGaussian();
      rows.add("s" + row % 9 + "," + day + "," + guests);
    }
    SourceFinding found = audit("source,day,y", rows).findings().get(0);
    assertEquals(expected, found.diagnosis(), found.evidence());
    // Stored runs depend on the screening
    assertTrue(found.setApart());
  }

  @Test
  void aRaterWhoNearlyAlwaysGivesOneAnswerStaysASuspect() throws IOException {
    List<String> rows = new ArrayList<>();
    for (int item = 0; item < 400; item++) {
      int truth = item % 4;
      double hint = truth + 1.5 * random.nextGaussian();
      for (int rater = 0; rater < 7; rater++) {
        int answer = random.nextInt(10) == 0 ? random.nextInt(4) : rater == 0 ? 1 : truth;
        rows.add("s" + rater + "," + hint + ",c" + answer);
      }
    }
    SourceFinding found = audit("source,hint,y", rows).findings().get(0);
    assertEquals(Diagnosis.CONSTANT_LABELS, found.diagnosis(), found.evidence());
    assertTrue(found.evidence().contains("nearly constant"), found.evidence());
  }

  /** Returns 150 rows of each of eight stations. The first has some traits, joined by blanks. */
  private List<String> stations(String traits) {
    return IntStream.range(0, 8 * 150)
        .mapToObj(row -> station(row, List.of((row < 150 ? traits : "").split(" "))))
        .toList();
  }

  private String station(int row, List<String> traits) {
    double wind = 10 * StrictMath.exp(0.3 * random.nextGaussian());
    double temperature = 12 + 7 * random.nextGaussian();
    double height = (20 + 2 * random.nextGaussian()) * (traits.contains("high") ? 30 : 1);
    boolean night = random.nextBoolean();
    double y = 50 + 3 * wind + temperature + (night ? 4 : 0) + 2 * random.nextGaussian();
    y += traits.contains("stronger") ? 40 : 0;
    y = traits.contains("random") ? 94 + 12 * random.nextGaussian() : y;
    y = traits.contains("reversed") ? 188 - y : y;
    y *= traits.contains("late") && row >= 75 ? 3.6 : 1;
    y += traits.contains("noisy") && row >= 75 ? 9 * random.nextGaussian() : 0;
    wind *= traits.contains("tenfold") ? 10 : 1;
    return "s%s,%s,%s,%s,%s,%s,%s"
        .formatted(
            row / 150,
            LocalDate.of(2024, 1, 1).plusDays(row % 150),
            traits.contains("empty") ? "" : traits.contains("stuck") ? "10.0" : wind,
            traits.contains("negated") ? -temperature : temperature,
            height,
            traits.contains("german") ? (night ? "Nacht" : "Tag") : night ? "night" : "day",
            y);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          empty         | DIFFERS        | "wind" is empty
          stuck         | DIFFERS        | "wind" has one value
          negated       | DIFFERS        | "temperature" is negative
          german        | DIFFERS        | "shift" has words that most sources lack
          noisy         | DIFFERS        | its errors are over twice as large from
          high          | DIFFERS        | "height" is far outside
          high stronger | DIFFERS        | "height" is far outside
          tenfold       | OTHER_UNIT     | "wind" looks like another unit: dividing it by 10 repairs
          late          | OTHER_UNIT     | dividing it by 3.6 repairs
          high random   | RANDOM_LABELS  | "height" is far outside
          empty random  | RANDOM_LABELS  | "wind" is empty
          high reversed | SWAPPED_LABELS | "height" is far outside
          """)
  void aFindingNamesItsColumnAndAFaultHidesBehindNone(
      String traits, Diagnosis expected, String text) throws IOException {
    List<SourceFinding> findings = audit(STATIONS, stations(traits)).findings();
    assertEquals(expected, findings.get(0).diagnosis(), findings.get(0).evidence());
    assertTrue(findings.get(0).evidence().contains(text), findings.get(0).evidence());
    assertEquals(
        Collections.nCopies(7, Diagnosis.CONSISTENT),
        findings.stream().skip(1).map(SourceFinding::diagnosis).toList());
  }

  @Test
  void aJumpIsFoundByItsDateInShuffledRows() throws IOException {
    List<String> rows = new ArrayList<>(stations("late"));
    Collections.shuffle(rows, random);
    String evidence = audit(STATIONS, rows).findings().get(0).evidence();
    assertTrue(evidence.contains("another unit from \"day\" 2024-03-1"), evidence);
  }

  @ParameterizedTest
  @CsvSource({"30,0", "1,0.7"})
  void aLargeStoreOrAnOutletIsNotAccused(double size, double discount) throws IOException {
    List<String> rows = new ArrayList<>();
    for (int row = 0; row < 12 * 150; row++) {
      double sales =
          50
              * StrictMath.exp((size > 1 ? 0.3 : 1.4) * random.nextGaussian())
              * (row < 150 ? size : 1);
      double given = row < 150 ? discount : row % 33 == 0 ? 0.7 : row % 4 == 0 ? 0.2 : 0;
      rows.add(
          "s%s,%s,%s,k%s,%s"
              .formatted(row / 150, sales, given, random.nextInt(17), sales * (0.35 - given)));
    }
    SourceAudit audit = audit("source,sales,discount,kind,y", rows);
    assertTrue(audit.isSetApart(0), "the screening suspects it");
    assertEquals(List.of(), audit.suspects());
  }

  /** Returns a rater's answers on 400 items, whose inputs say nothing about their classes. */
  private static List<String> answers(String name, int seed, double care) {
    Random items = new Random(0);
    Random own = new Random(1000L * seed);
    List<String> rows = new ArrayList<>();
    for (int item = 0; item < 400; item++) {
      int truth = items.nextInt(4);
      int answer = own.nextDouble() < care ? truth : own.nextInt(4);
      rows.add("%s,%s,k%s".formatted(name, items.nextGaussian(), answer));
    }
    return rows;
  }

  @Test
  void coRatersNameAGuesserWhereNoModelCan() throws IOException {
    List<String> rows = new ArrayList<>(answers("guesser", 9, 0));
    IntStream.range(1, 6).forEach(k -> rows.addAll(answers("r" + k, k, 0.45 + 0.1 * k)));
    SourceAudit audit = audit("source,x,y", rows);
    assertEquals(List.of("guesser"), audit.suspects());
    assertFalse(audit.isSetApart(0), "the checks must not change a stored run's packing");
  }

  @Test
  void aRaterWhoCopiesAnotherGetsNobodyAccused() throws IOException {
    List<String> rows = new ArrayList<>(answers("a", 1, 0.5));
    rows.addAll(answers("b", 2, 0.5));
    rows.addAll(answers("copy", 2, 0.5));
    assertEquals(List.of(), audit("source,x,y", rows).suspects());
  }
}
