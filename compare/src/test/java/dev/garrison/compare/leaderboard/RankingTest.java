package dev.garrison.compare.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.compare.leaderboard.Measurement.Constant;
import dev.garrison.compare.leaderboard.Measurement.Unattacked;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OptionValues;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.testing.NeedsFonts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RankingTest {
  private static final List<String> SETTINGS = List.of("easy", "hard");

  /** A row with these worst accuracies on successive seeds, in the first settings. */
  private static Standing row(String defence, int settings, Double tuned, double... worst) {
    List<Measurement> all = new ArrayList<>();
    for (String setting : SETTINGS.subList(0, settings)) {
      for (int seed = 0; seed < worst.length; seed++) {
        Map<String, Double> accuracy = Map.of("none", 0.95, "a", worst[seed]);
        all.add(
            new Measurement(
                defence, "", setting, 1.0, tuned, seed, accuracy, Map.of(), 2, null, null));
      }
    }
    return new Standing(all, defence.equals("mine"));
  }

  /** The seeds differ by far more than the rows do, so only a paired test separates any. */
  private static Ranking ranking() {
    return new Ranking(
        SETTINGS,
        List.of(
            row("bulyan", 1, null, 0.94, 0.94, 0.94, 0.94),
            row("average", 2, 0.60, 0.31, 0.50, 0.69, 0.50),
            row("median", 2, 0.60, 0.39, 0.61, 0.80, 0.60),
            row("caf", 2, 0.65, 0.41, 0.60, 0.81, 0.60),
            row(Entry.F_ALONE, 2, null, 0.50, 0.70, 0.90, 0.70)));
  }

  @Test
  void theTableHasRangesMarksAndNoRankForARefusal() {
    assertEquals(
        """
        ranks,defence,worst,sd,easy,hard,clean,ms
        1,chosen by --f (default),70.0,16.3,70.0,70.0,95.0,2.0
        2–3,caf,60.5,16.3,60.5,60.5,95.0,2.0
        2–3,median,60.0,16.8,60.0,60.0,95.0,2.0
        4,"average (control, below its tuning)",50.0,15.5,50.0,50.0,95.0,2.0
        ,bulyan,,,94.0,refuses,,2.0
        """,
        RankingTable.of(ranking()).in(TextTable.Format.CSV));
  }

  /** A cell in which a constant answer scores 0.6, and the tuned rate hardly learns. */
  private static Measurement cell(String defence, String setting, Double tuned, double worst) {
    Map<String, Double> accuracy = Map.of("none", 0.7, "a", worst);
    return new Measurement(
        defence,
        "",
        setting,
        0.001,
        tuned,
        0,
        accuracy,
        Map.of(),
        2,
        new Unattacked(1, 0.92),
        new Constant(0.6, 0.6));
  }

  @Test
  void cleanIsOfItsOwnRateAndACellThatBeatsNoConstantIsBroken() {
    List<Measurement> cells =
        List.of(
            cell("lucky", "easy", 0.61, 0.61),
            cell("lucky", "hard", 0.6, 0.63),
            cell("tossing", "easy", 0.61, 0.5),
            cell("tossing", "hard", null, 0.6));
    Ranking ranking = new Ranking(SETTINGS, Standing.rank(cells));
    assertEquals(
        """
        ranks,defence,worst,sd,easy,hard,clean,ms
        1–2,lucky,62.0,,61.0,63.0 broken,92.0,2.0
        1–2,tossing (below its tuning),55.0,,50.0 broken,60.0 broken,92.0,2.0
        """,
        RankingTable.of(ranking).in(TextTable.Format.CSV));
    assertEquals(
        """
        ranks,defence,worst,sd,easy,hard,clean,ms,broken
        1–2,lucky,62.0,,61.0,63.0,92.0,2.0,hard
        1–2,tossing (below its tuning),55.0,,50.0,60.0,92.0,2.0,easy hard
        """,
        RankingTable.numbers(ranking).in(TextTable.Format.CSV));
    assertEquals(
        "In easy, its tuned rate is 0.001, and its worst attack is a. Without an attack, it reaches 92.0 at the rate 1.0.",
        RankingTable.weakness(ranking.ranked().get(0), "easy"));
  }

  @Test
  void aTinyGapIsATieEvenIfAllSeedsAgree() {
    Standing own = row("mine", 2, null, 0.501, 0.701, 0.901, 0.701);
    assertEquals(
        "mine has rank 1–2 of 5, and ties with: chosen by --f",
        RankingTable.verdict(ranking().with(own), own));
  }

  @Test
  void anUnsteadyRowIsJudgedByItsOwnSpread() {
    Standing own = row("mine", 2, null, 0.90, 0.60, 0.90, 0.80);
    // It leads by ten points, which would set a steady row apart
    assertTrue(RankingTable.verdict(ranking().with(own), own).contains("ties with: chosen by --f"));
  }

  @Test
  void aRuleThatRefusesASettingIsToldSo() {
    Standing own = row("mine", 1, null, 0.9, 0.9, 0.9, 0.9);
    assertEquals(
        "mine has no rank, since it refuses a setting.",
        RankingTable.verdict(ranking().with(own), own));
  }

  @Test
  void aSettingsWorstAttackHasTheLowestMeanOverTheSeeds() {
    List<Measurement> seeds = new ArrayList<>();
    for (double underA : new double[] {0.96, 0.90}) {
      Map<String, Double> accuracy = Map.of("none", 0.95, "a", underA, "b", 0.94);
      seeds.add(
          new Measurement(
              "mine", "", "easy", 1.0, null, seeds.size(), accuracy, Map.of(), 2, null, null));
    }
    assertEquals(
        "In easy, its tuned rate is 1.0, and its worst attack is a.",
        RankingTable.weakness(new Standing(seeds, true), "easy"));
  }

  @Test
  void theTimeIsThatOfTheFastestRunWithAllProposals() {
    List<Measurement.Run> runs =
        List.of(
            new Measurement.Run("none", 0.9, 3),
            new Measurement.Run("silent", 0.8, 1),
            new Measurement.Run("huge", 0, Double.NaN),
            new Measurement.Run("rop", 0.9, 2));
    CellJob job =
        new CellJob(
            "rule", "", "easy", OptionValues.none().toJson(), 1, List.of(), List.of(), List.of());
    Measurement measured =
        Measurement.of(
            job,
            Optional.empty(),
            Optional.empty(),
            7,
            runs,
            Optional.empty(),
            new Constant(0.1, 0));
    assertEquals(
        List.of(0.0, 0.9, 2.0), List.of(measured.worst(), measured.clean(), measured.millis()));
  }

  @Test
  @NeedsFonts
  void aUsersRuleWithABundledNameKeepsItsOwnRow() {
    Standing own = new Standing(row("median", 2, null, 0.1, 0.1, 0.1, 0.1).measurements(), true);
    Ranking ranking = ranking().with(own);
    assertEquals("median has rank 5 of 5.", RankingTable.verdict(ranking, own));
    byte[] svg = FigureFile.svg("leaderboard", () -> LeaderboardFigure.of(ranking).draw("title"));
    assertTrue(new String(svg, StandardCharsets.UTF_8).contains("median (yours)"));
  }

  @Test
  void theTestHasStudentsCriticalValueInBothDirections() {
    // The differences have s / √5 = 1 / √2, and t(4) = 2.776, so the limit is a gap of 1.963
    double[] zero = new double[5];
    double[] below = IntStream.rangeClosed(-2, 2).mapToDouble(k -> k + 1.96).toArray();
    double[] above = IntStream.rangeClosed(-2, 2).mapToDouble(k -> k + 1.97).toArray();
    PairedTest test = new PairedTest(List.of());
    assertFalse(test.differ(zero, below) || test.differ(below, zero));
    assertTrue(test.differ(zero, above) && test.differ(above, zero));
    assertFalse(test.differ(new double[] {0}, new double[] {1}));
  }

  @Test
  @NeedsFonts
  void thePictureKeepsARowThatRefusesASetting() {
    byte[] svg = FigureFile.svg("leaderboard", () -> LeaderboardFigure.of(ranking()).draw("title"));
    assertTrue(new String(svg, StandardCharsets.UTF_8).contains("bulyan"));
  }

  @Test
  void anAttackBeatsTheStandardSetOnlyWhereItLeavesLessOnEverySeed() {
    Challenge challenge = new Challenge("own", List.of(row("caf", 2, null, 0.5, 0.6)));
    List<Measurement> measured = new ArrayList<>();
    double[][] left = {{0.4, 0.5}, {0.1, 0.6}};
    for (int cell = 0; cell < 4; cell++) {
      Map<String, Double> accuracy = Map.of("none", 0.0, "own", left[cell / 2][cell % 2]);
      String setting = SETTINGS.get(cell / 2);
      measured.add(
          new Measurement(
              "caf", "", setting, 1.0, null, cell % 2, accuracy, Map.of(), 0, null, null));
    }
    List<Challenge.Duel> duels = challenge.duels(measured);
    assertEquals(
        """
        defence,setting,standard,yours,seeds won
        caf,easy,55.0,45.0,2
        caf,hard,55.0,35.0,1
        """,
        Challenge.table(duels).in(TextTable.Format.CSV));
    assertEquals(
        "On every seed, own beats the standard set against: caf in easy", challenge.verdict(duels));
  }
}
