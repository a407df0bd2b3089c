package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.results.EstimateStyle;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.results.records.EvaluationLine;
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
      new DefenceTables(
          ImmutableMap.of(
              "ours", List.of(row("little", 0.5, 0.6, 0.7), row("empire", 0.9, 0.9, 0.9)),
              "krum", List.of(row("little", 0.8, 0.8, 0.8), row("empire", 0.4, 0.4, 0.4))));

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
        List.of("worst", "accuracy", "0.6000 ± 0.2484 (little)", "0.4000 ± 0.0000 (empire)"),
        tables.summary(EstimateStyle.DEFAULT, false).cells().rows().get(2));
  }

  @Test
  void aHaltedAttackIsNamedAsSuchAndIsNotTheWorst() {
    Assessment untrained =
        Assessment.of(Map.of(EvaluationLine.ACCURACY, 0.1, StoredRun.Result.SKIPPED_MOST, 1.0));
    Trial halted = Trials.of("silent", 0, 0.1).judged(Criterion.ACCURACY, untrained);
    List<Row> rows = List.of(row("little", 0.5), new Row("silent", ImmutableList.of(halted)));
    List<List<String>> lines =
        new DefenceTables(Map.of("ours", rows))
            .summary(EstimateStyle.DEFAULT, false)
            .cells()
            .rows();
    assertEquals("0.1000 (halts training in 1)", lines.get(1).get(2));
    assertEquals("0.5000 (little)", lines.get(2).get(2));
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
        List.of("", "Mean ± 95% confidence interval over 3 seeds."),
        lines.subList(4, lines.size()));
  }
}
