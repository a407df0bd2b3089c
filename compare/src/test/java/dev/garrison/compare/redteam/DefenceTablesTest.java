package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.results.EstimateStyle;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.notes.AttackNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefenceTablesTest {
  private final DefenceTables tables =
      tablesOf(
          ImmutableMap.of(
              "ours", List.of(row("little", 0.5, 0.6, 0.7), row("empire", 0.9, 0.9, 0.9)),
              "krum", List.of(row("little", 0.8, 0.8, 0.8), row("empire", 0.4, 0.4, 0.4))));

  private static DefenceTables tablesOf(Map<String, List<Row>> redTeams) {
    return DefenceTables.ofScores(
        List.of(),
        redTeams.entrySet().stream()
            .map(team -> new DefenceTables.Results(List.of(), team.getKey(), team.getValue()))
            .toList(),
        false);
  }

  private static Row row(String attack, double... scores) {
    return new Row(
        attack,
        IntStream.range(0, scores.length)
            .mapToObj(seed -> Trials.of(attack, seed, scores[seed]))
            .collect(ImmutableList.toImmutableList()));
  }

  /** Half the interval is t(2) = 4.3027 times 0.1 / √3. */
  @Test
  void eachDefenceHasItsOwnWorstAttack() {
    assertEquals(
        List.of(
            "| worst | accuracy | 0.6000 ± 0.2484 (a) | 0.4000 ± 0.0000 (b) |",
            "",
            "(a) under little",
            "",
            "(b) under empire"),
        markdown(tables).subList(4, 9));
  }

  private static List<String> markdown(DefenceTables tables) {
    String text = tables.summary(EstimateStyle.DEFAULT, false).in(TextTable.Format.MARKDOWN);
    return text.lines().toList();
  }

  private static Trial backdoor(long seed, double score, double success, String... remarks) {
    return Trials.of("backdoor", seed, score).with(new Detail(success, 0, List.of(remarks)));
  }

  @Test
  void aRemarkOnTheSuccessIsAFootnoteBesideTheSuccessAlone() {
    String rising = "its success was still rising at the end, so a longer run may give more";
    Row row = new Row("backdoor", ImmutableList.of(backdoor(0, 0.9, 0.5, rising)));
    String latex =
        tablesOf(Map.of("ours", List.of(row)))
            .summary(EstimateStyle.DEFAULT, true)
            .in(TextTable.Format.LATEX);
    assertTrue(latex.contains("backdoor & accuracy & \\textbf{0.9000} \\\\"), latex);
    assertTrue(latex.contains("attack-success & \\textbf{0.5000}$^{b}$ \\\\"), latex);
    assertTrue(latex.contains("$^{b}$ its success was still rising"), latex);
    assertFalse(latex.contains(rising), "one line would widen the table: " + latex);
  }

  @Test
  void aSeedInWhichNoAttackerActedStaysOutOfTheMeansAndIsCounted() {
    Row row =
        new Row(
            "backdoor",
            ImmutableList.of(
                backdoor(0, 0.9, 0.02, AttackNotes.NEVER_ACTED), backdoor(1, 0.7, 0.97)));
    List<List<String>> scores = tablesOf(Map.of("ours", List.of(row))).scores().rows();
    String remark = "no attacker acted in 1 of 2 seeds, which the mean leaves out";
    assertEquals("ours,backdoor,accuracy,1,0.7000,,," + remark, String.join(",", scores.get(0)));
    assertEquals(
        "ours,backdoor,attack-success,1,0.9700,,," + remark, String.join(",", scores.get(2)));
    String console = AttackTable.text(List.of(row), 2, Map.of("backdoor", "plants"), 200);
    assertTrue(
        console.matches("(?s).*backdoor +0.7000 .* 0.9700 .*\\[1] " + remark + "\n"), console);
  }

  @Test
  void aHaltedAttackIsNamedAsSuchAndIsNotTheWorst() {
    Assessment untrained =
        Assessment.of(Map.of(EvaluationLine.ACCURACY, 0.1, StoredRun.Result.SKIPPED_MOST, 1.0));
    Trial halted = Trials.of("silent", 0, 0.1).judged(Criterion.ACCURACY, untrained);
    List<Row> rows = List.of(row("little", 0.5), new Row("silent", ImmutableList.of(halted)));
    assertEquals(
        List.of(
            "| silent | accuracy | 0.1000 (a) |",
            "| worst | accuracy | 0.5000 (b) |",
            "",
            "(a) halts training in 1",
            "",
            "(b) under little"),
        markdown(tablesOf(Map.of("ours", rows))).subList(3, 9));
  }

  @Test
  void theSummarySaysWhatItsSpreadIsAndMarksEachRowsBest() {
    assertEquals(
        "Mean ± 95% confidence interval over 3 seeds.",
        tables.summary(EstimateStyle.DEFAULT, false).legend());
    EstimateStyle style = new EstimateStyle(EstimateStyle.Spread.DEVIATION, true, true);
    assertEquals(
        List.of(
            "| little | accuracy | 60.0 ± 10.0 | **80.0 ± 0.0** |",
            "| empire | accuracy | **90.0 ± 0.0** | 40.0 ± 0.0 |"),
        tables.summary(style, true).in(TextTable.Format.MARKDOWN).lines().toList().subList(2, 4));
  }

  /** With t = √12 and two degrees of freedom, p = 1 − √(12/14). */
  @Test
  void differencesArePairedBySeedAndCorrectedTogether() {
    assertEquals(
        "ours krum worst accuracy 3 0.2000 -0.0484 0.4484 0.0742 0.2225 0.2500",
        String.join(" ", tables.differences().rows().get(2)));
  }

  @Test
  void theSummarysTextFileEndsWithItsLegend(@TempDir Path dir) throws IOException {
    CompareDefences.writeSummary(
        dir,
        tables.summary(EstimateStyle.DEFAULT, false),
        tables.summary(EstimateStyle.DEFAULT, false));
    List<String> lines = Files.readAllLines(dir.resolve("summary.txt"));
    assertEquals(
        List.of(
            "",
            "(a) under little",
            "(b) under empire",
            "",
            "Mean ± 95% confidence interval over 3 seeds."),
        lines.subList(4, lines.size()));
  }
}
