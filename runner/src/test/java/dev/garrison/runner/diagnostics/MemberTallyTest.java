package dev.garrison.runner.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.experiments.Evaluation;
import dev.garrison.runner.diagnostics.MemberTally.Attendance;
import dev.garrison.runner.diagnostics.MemberTally.Worst;
import dev.garrison.runner.outcome.Members;
import dev.garrison.runner.records.WorkerTotals;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SiteStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberTallyTest {
  private static final Attendance ALWAYS = new Attendance(1, 0);

  private final MemberTally tally = new MemberTally("site");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "at half of the steps, 50, 50, 100, 50, true, 1, 0",
    "at one step fewer, 49, 51, 100, 51, true, 0, 1",
    "at all of the few steps for which it was drawn, 4, 0, 100, 0, true, 1, 0",
    "at one of them, 1, 3, 100, 3, true, 0, 1",
    "never drawn, 0, 0, 100, 0, true, 0, 0",
    "steady since it joined late, 20, 80, 20, 0, true, 0, 0",
    "silent since it took over a seat, 40, 60, 60, 60, true, 0, 1",
    "slow in an asynchronous run, 2, 10, 100, 10, false, 1, 0",
    "unheard in an asynchronous run, 0, 0, 100, 0, false, 0, 1"
  })
  void aMemberCountsOrIsLostByItsOwnSteps(
      String description,
      long seatOnTime,
      long seatMissing,
      long held,
      long missing,
      boolean synchronous,
      int count,
      int lost) {
    WorkerTotals seat = new WorkerTotals(0, seatOnTime, 0, seatMissing, 0, 0, 0, 0);
    tally.add("a", 5, Attendance.of(seat, 100, held, missing, synchronous), false);
    Members members = tally.members(Optional.empty());
    assertEquals(List.of(count, lost), List.of(members.count(), members.lost().size()));
  }

  @Test
  void theLineNamesThoseLeftOutEvenIfTheyMayLeave() {
    tally.add("a", 100, ALWAYS, false);
    tally.add("b", 0, ALWAYS, false);
    tally.add("c", 6000, new Attendance(0.1, 0.9), true);
    assertEquals(
        "the model came from 2 of 3 sites, with at least 100 rows; site c counted in under half of the steps",
        tally.text(Optional.empty()));
    assertEquals(List.of(), tally.members(Optional.empty()).lost());
  }

  @Test
  void absurdClaimsOfRowsDoNotOverflow() {
    tally.add("a", Long.MAX_VALUE, ALWAYS, false);
    tally.add("b", Long.MAX_VALUE, ALWAYS, false);
    assertEquals(OptionalLong.of(Long.MAX_VALUE), tally.members(Optional.empty()).rows());
  }

  private static SiteStatus scored(String name, long step, double loss, OptionalDouble accuracy) {
    SiteScores scores = new SiteScores(step, new Evaluation(loss, accuracy), new TreeMap<>());
    return new SiteStatus(name, name, false, "", Optional.of(scores), "");
  }

  @Test
  void theWorstSiteIsFoundAmongFiniteScoresOfTheSameModel() {
    List<SiteStatus> sites =
        List.of(
            scored("outdated", 0, 9, OptionalDouble.empty()),
            scored("infinite", 7, Double.POSITIVE_INFINITY, OptionalDouble.empty()),
            scored("a", 7, 2, OptionalDouble.empty()),
            scored("b", 7, 1, OptionalDouble.empty()));
    Worst worst = WorstMember.ofSites(sites, 7).orElseThrow();
    assertEquals("a", worst.name());
    assertEquals(Map.of("worst-site-loss", 2.0), worst.scores());
    assertEquals(Optional.empty(), WorstMember.ofSites(sites, 8));
  }
}
