package dev.garrison.compare.sweep.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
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
}
