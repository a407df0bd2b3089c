package dev.garrison.compare.sweep.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.UserException;
import dev.garrison.runner.notes.AttackNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rule a is better on the test examples, and rule b on the validation examples under its worst
 * attack.
 */
class QueryTest {
  @TempDir private Path folder;
  private final List<SweepFile.Entry> entries = new ArrayList<>();

  @BeforeEach
  void writeRuns() throws IOException {
    cell("a", "none", 0.9, 0.9);
    cell("a", "x", 0.7, 0.2);
    cell("b", "none", 0.6, 0.6);
    cell("b", "x", 0.5, 0.5);
  }

  /** The test accuracy peaks at step 1, and the validation's at step 0. */
  private void cell(String rule, String attack, double last, double validation) throws IOException {
    for (int seed = 0; seed < 2; seed++) {
      String key = rule + attack + seed;
      Path run = Files.createDirectory(folder.resolve(key));
      Files.writeString(run.resolve("run.json"), "{run: {evaluation: {delta: 1}}}");
      Files.writeString(
          run.resolve("result.json"),
          "{step: 2, diverged: false, seconds: 0, proposalBytes: 0, machine: {}, scores: {'top1-X-acc': %s, loss: 1, 'validation-top1-X-acc': %s}}"
              .formatted(last + 0.02 * seed, validation));
      Files.writeString(
          run.resolve("eval"),
          "0\t0\ttop1-X-acc:0.3\tvalidation-top1-X-acc:%s\n0\t1\ttop1-X-acc:0.99\tvalidation-top1-X-acc:0\n"
              .formatted(validation));
      Files.writeString(
          run.resolve("metrics.csv"),
          """
          step,wall_time_s,mean_honest_loss,learning_rate,gradient_norm,compute_ms,attack_ms,defence_runs,aggregate_ms,apply_ms,proposals,excluded,missing,late,malformed,skipped,bytes_out,bytes_in,checksum
          1,50,1,0.1,1,2000,7000,0,300,40,3,,,,,0,0,0,
          2,99,1,0.1,1,5000,7000,0,300,40,3,,,,,0,0,0,
          """);
      entries.add(
          new SweepFile.Entry(
              Setting.EMPTY.with("attack", attack),
              Setting.EMPTY.with("aggregator", rule).with("validation", 0.1),
              seed,
              false,
              key,
              ""));
    }
  }

  private SweepFile sweep() {
    return new SweepFile("", List.of(), "", "", List.of("aggregator", "attack"), entries);
  }

  private TextTable table(String query) {
    return new Query(sweep(), new RunStore(folder), Query.parse(query))
        .estimates(TextTable.Format.CSV)
        .cells();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--worst attack | a,x,2,0.7100,0.5829,0.8371",
        "--worst attack --best aggregator | x,a,2,0.7100",
        "--worst attack --select aggregator | x,b,2,0.5100",
        "--wo attack --se aggregator --boo | x,b,2,0.5100",
        "--metric best | a,none,2,0.9900",
        "--metric validated | a,none,2,0.3000",
        "--metric steps-to:0.5 | a,none,2,1.0000",
        "--metric seconds-to:0.5 | a,none,2,2.340,",
        "--metric seconds-to:0.2 | a,none,2,0.0000",
        "--where aggregator=b --columns attack | 0.6100 ± 0.1271,0.5100 ± 0.1271",
        "--compare aggregator a b | none,2,0.3000"
      })
  void answers(String query, String firstRow) {
    String row = String.join(",", table(query).rows().get(0));
    assertTrue(row.startsWith(firstRow), row);
  }

  private Query query(String line) {
    return new Query(sweep(), new RunStore(folder), Query.parse(line));
  }

  /** Gives a run further scores, which are 0.25 at step 1 and have a value at the end. */
  private void record(String key, double last, String... names) throws IOException {
    for (String name : names) {
      Path eval = folder.resolve(key + "/eval");
      Files.writeString(eval, Files.readString(eval).strip() + "\t" + name + ":0.25\n");
      Path result = folder.resolve(key + "/result.json");
      String scores = "scores: {'%s': %s, ".formatted(name, last);
      Files.writeString(result, Files.readString(result).replace("scores: {", scores));
    }
  }

  private List<String> curve(String metric) {
    Chart chart = query("--where aggregator=a attack=x --metric " + metric).chart("curves");
    return chart.numbers().rows().stream().map(row -> row.get(0) + " " + row.get(1)).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"attack-success", "epsilon", "unsuspected-accuracy", "dice"})
  void aCurveShowsTheRecordedScoreThatWasAskedFor(String score) throws IOException {
    record("ax0", 0.5, score);
    record("ax1", 1, score);
    assertEquals(List.of("1 0.2500", "2 0.7500"), curve(score));
  }

  @Test
  void curvesShowTheValidationAndTheTrainingWhenAskedTo() {
    assertEquals(List.of("0 0.2000", "1 0.0000", "2 0.2000"), curve("validation"));
    assertEquals(List.of("0 1.0000", "1 1.0000"), curve("train-loss"));
    assertEquals(List.of("1 2340", "2 5340"), curve("step-ms"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nodes", "steps-to:0.5", "epsilon", "dice"})
  void aScoreWithoutACurveIsRefused(String score) {
    String refusal = assertThrows(UserException.class, () -> curve(score)).getMessage();
    assertTrue(refusal.startsWith("--metric"), refusal);
  }

  @Test
  void aSeedInWhichNoAttackerActedIsCountedApart() throws IOException {
    record("ax0", 0.9, "attack-success");
    record("ax1", 0.1, "attack-success");
    new AttackNotes(List.of(AttackNotes.NEVER_ACTED), List.of(), "").write(folder.resolve("ax1"));
    assertEquals(
        "a,1,0.9000,,,no attacker acted in 1 of 2 seeds, which the mean leaves out",
        String.join(
            ",", table("--where aggregator=a attack=x --metric attack-success").rows().get(0)));
    assertEquals("2 0.9000", curve("attack-success").getLast());
    assertEquals("2 0.7000", curve("accuracy").getLast());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--columns attack", "--metric last"})
  void aPapersCellsHoldNumbersAndMarks(String line) throws IOException {
    Files.delete(folder.resolve("ax1/result.json"));
    String latex = query(line).estimates(TextTable.Format.LATEX).in(TextTable.Format.LATEX);
    assertTrue(latex.contains("& 0.7000$^{a}$ "), latex);
    assertTrue(latex.contains("{\\footnotesize $^{a}$ 1 missing}"), latex);
    assertEquals(latex.indexOf("missing"), latex.lastIndexOf("missing"), latex);
  }

  @Test
  void oneSeedHasNoIntervalExceptInCsv() {
    assertTrue(columns(TextTable.Format.TEXT).containsAll(Tables.INTERVAL));
    entries.removeIf(entry -> entry.seed() > 0);
    assertEquals(
        List.of("aggregator", "attack", "seeds", "mean", "difference to clean"),
        columns(TextTable.Format.TEXT));
    assertTrue(columns(TextTable.Format.CSV).containsAll(Tables.INTERVAL));
  }

  private List<String> columns(TextTable.Format format) {
    return new Query(sweep(), new RunStore(folder), Query.parse("--metric last"))
        .estimates(format)
        .cells()
        .columns();
  }

  @Test
  void thereIsNoWorstCaseWhileAnAttackIsMissing() throws IOException {
    Files.delete(folder.resolve("ax0/result.json"));
    Files.delete(folder.resolve("ax1/result.json"));
    assertEquals("a,x,0,,,,2 missing", String.join(",", table("--worst attack").rows().get(0)));
  }

  @Test
  void aRunThatDivergedCountsAsZero() throws IOException {
    Files.writeString(
        folder.resolve("ax1/result.json"),
        "{step: 1, diverged: true, seconds: 0, proposalBytes: 0, machine: {}, scores: {}}");
    assertEquals("0.3500", table("--worst attack").rows().get(0).get(3));
  }

  @Test
  void tuningGoesByTheWorstAttacksValidation() {
    assertEquals(
        "b",
        new Tuning(entries, new RunStore(folder), false, Optional.empty())
            .choice(Setting.EMPTY.with("attack", "none"))
            .get("aggregator"));
  }

  @Test
  void theIndexAnswersSql() {
    assertEquals(
        "n\n8\n",
        SqlIndex.select(
                sweep(),
                new RunStore(folder),
                "select count(*) n from runs join evaluations using (run) where value = 0.99")
            .in(TextTable.Format.CSV));
  }

  @Test
  void formatsEscapeWhatIsSpecialToThem() {
    TextTable table = new TextTable(List.of("5%"), List.of(List.of("a_b,c|")));
    assertEquals("5%\n\"a_b,c|\"\n", table.in(TextTable.Format.CSV));
    assertEquals("| 5% |\n|---|\n| a_b,c\\| |\n", table.in(TextTable.Format.MARKDOWN));
    assertEquals(
        "\\begin{tabular}{l}\n5\\% \\\\\n\\hline\na\\_b,c$|$ \\\\\n\\end{tabular}\n",
        table.in(TextTable.Format.LATEX));
  }

  @Test
  void norIfAnAttackCannotBeRun() {
    entries.add(
        new SweepFile.Entry(
            Setting.EMPTY.with("attack", "y"),
            Setting.EMPTY.with("aggregator", "a"),
            0,
            false,
            "",
            "no"));
    assertEquals("a,y,0,,,,cannot be", String.join(",", table("--worst attack").rows().get(0)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--metric last", "--where aggregator=a"})
  void curvesAlongTheUsualColumnsTakeTheirLinesFromAnotherAxis(String line) {
    Chart chart = query(line).curvesAgainst(List.of("attack"));
    assertEquals(table(line).rows(), chart.numbers().rows());
  }
}
