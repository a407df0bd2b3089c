package dev.garrison.tools.leaderboard.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.figures.FigureFile;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.tools.common.TextTable;
import dev.garrison.tools.redteam.RedTeamResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeaderboardTableTest {
  /**
   * A defence with these worst accuracies on successive seeds, and 0.1 less in a second setting.
   */
  private static List<Measurement> measured(String defence, String trust, double... worst) {
    List<Measurement> all = new ArrayList<>();
    for (int seed = 0; seed < worst.length; seed++) {
      Map<String, Double> easy = Map.of("none", 0.95, "a", worst[seed], "b", 0.94);
      Map<String, Double> hard = Map.of("none", 0.85, "a", 0.84, "b", worst[seed] - 0.1);
      all.add(
          new Measurement(defence, trust, "easy", 1.0, null, seed, easy, Map.of("b", 0.2), 0.5));
      all.add(
          new Measurement(
              defence, trust, "hard", 1.0, null, seed, hard, Map.of("b", 0.4), 2 + seed));
    }
    return all;
  }

  private static List<Standing> ranking() {
    List<Measurement> all = new ArrayList<>(measured("average", "", 0.2));
    all.addAll(measured("median", "", 0.88, 0.90, 0.92));
    all.addAll(measured("zeno", "trusted data", 0.909, 0.910, 0.911));
    all.addAll(measured(Entry.DEFAULT, "", 0.85, 0.86, 0.87));
    return Standing.rank(all);
  }

  @Test
  void aRowTiesWithTheRanksWithinItsOwnSpread() {
    assertEquals(
        """
        rank,ties,defence,worst,sd,easy,hard,clean,backdoor,ms
        1,,zeno (trusted data),86.0,0.1,91.0,81.0,90.0,30,2.0
        2,1–2,median,85.0,2.0,90.0,80.0,90.0,30,2.0
        3,,"clipping,threshold:0.2 winsorize caf (default)",81.0,1.0,86.0,76.0,90.0,30,2.0
        4,,average (control),15.0,,20.0,10.0,90.0,30,2.0
        """,
        LeaderboardTable.of(ranking()).in(TextTable.Format.CSV));
  }

  @Test
  @NeedsFonts
  void aUsersRuleWithABundledNameKeepsItsOwnRow() {
    Standing own = new Standing(measured("median", "", 0.892, 0.897, 0.902), true);
    List<Standing> ranking = new ArrayList<>(ranking());
    ranking.add(own);
    ranking.sort(Standing.BEST_FIRST);
    assertEquals(
        "median has rank 3 of 5, and ties, within either row's sd, with: median",
        LeaderboardTable.verdict(ranking, own));
    byte[] svg =
        FigureFile.svg("leaderboard", () -> LeaderboardFigure.ofVersionOne(ranking).draw("title"));
    assertTrue(new String(svg, StandardCharsets.UTF_8).contains("median (yours)"));
  }

  @Test
  void aSteadyRuleDoesNotClaimToBeatARowWhoseSpreadCoversIt() {
    Standing own = new Standing(measured("mine", "", 0.914, 0.915, 0.916), true);
    List<Standing> ranking = new ArrayList<>(ranking());
    ranking.add(0, own);
    assertEquals(
        "mine has rank 1 of 5, and ties, within either row's sd, with: median",
        LeaderboardTable.verdict(ranking, own));
  }

  @Test
  void aSettingsWorstAttackHasTheLowestMeanOverTheSeeds() {
    Standing own = new Standing(measured("mine", "", 0.96, 0.90), true);
    assertEquals(
        "In easy, its tuned rate is 1.0, and its worst attack is a.",
        LeaderboardTable.weakness(own, "easy"));
    assertEquals("b", own.in("hard").worstAttack());
  }

  @Test
  void theTimeIsThatOfTheFastestRunWithAllProposals() {
    List<RedTeamResult> runs =
        List.of(
            new RedTeamResult("none", 7, 0.9, Double.NaN, 3),
            new RedTeamResult("silent", 7, 0.8, Double.NaN, 1),
            new RedTeamResult("huge", 7, 0, Double.NaN, Double.NaN),
            new RedTeamResult("chosen-dots", 7, 0.9, 0.25, 2));
    Measurement measured = Measurement.of(new Entry("r", "", OptionValues.none()), "s", 1, runs);
    assertEquals(
        List.of(0.0, 0.9, 0.25, 2.0),
        List.of(measured.worst(), measured.clean(), measured.backdoor(), measured.millis()));
  }
}
