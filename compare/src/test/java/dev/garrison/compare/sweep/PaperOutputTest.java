package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.compare.sweep.grid.GridOrigin;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Queries stored runs, in which rule a notes a trust for the honest worker 0 and the attacker 1.
 */
class PaperOutputTest {
  @TempDir private Path root;
  private final List<SweepFile.Entry> entries = new ArrayList<>();

  @BeforeEach
  void writeSweep() throws IOException {
    writeCell("a", "none", 0.6);
    writeCell("a", "x", 0.5);
    writeCell("b", "none", 0.6001);
    writeCell("b", "x", 0.2);
    new SweepFile("", List.of(), "", "", List.of("aggregator", "attack"), entries)
        .write(Files.createDirectory(root.resolve("grid")), new GridOrigin(null, null));
  }

  private void writeCell(String rule, String attack, double mean) throws IOException {
    for (int seed = 0; seed < 3; seed++) {
      String key = rule + attack + seed;
      Path run = Files.createDirectories(root.resolve("store").resolve(key));
      double accuracy = mean + 0.1 * (seed - 1);
      Files.writeString(run.resolve("run.json"), "{run: {evaluation: {delta: 1}}}");
      Files.writeString(
          run.resolve("result.json"),
          "{step: 2, diverged: false, seconds: 0, proposalBytes: 0, machine: {}, scores: {'top1-X-acc': %s, loss: %s}}"
              .formatted(accuracy, 1 - accuracy));
      Files.writeString(run.resolve("eval"), "0\t0\ttop1-X-acc:0.1\n");
      if (rule.equals("a")) {
        Files.writeString(
            run.resolve("plugin-notes.csv"),
            """
            step,name,worker,byzantine,value
            1,radius,,,2
            1,trust,0,0,0.5
            1,trust,1,1,-0.5
            2,trust,0,0,%s
            2,trust,1,1,NaN
            """
                .formatted(accuracy));
      }
      Setting setting = Setting.EMPTY.with("aggregator", rule).with("attack", attack);
      entries.add(new SweepFile.Entry(setting, Setting.EMPTY, seed, false, key, ""));
    }
  }

  private Outcome query(String options) {
    String[] words = "query %s %s".formatted(root.resolve("grid"), options).split(" ");
    return Outcome.of(() -> Sweep.run(new StopSignal(), words));
  }

  /** Half the interval is t(2) = 4.3027 times 0.1 / √3. */
  @Test
  void everyFormatSaysWhatItsSpreadIsAndKeepsItsRows() {
    String legend = "Mean ± 95% confidence interval over 3 seeds.";
    assertTrue(query("--columns attack").out().contains("\n\n" + legend));
    assertTrue(query("--columns attack --as markdown").out().contains("|\n\n" + legend));
    Outcome csv = query("--columns attack --as csv");
    assertEquals(3, csv.out().lines().count());
    assertEquals(legend, csv.err().strip());
    assertEquals(
        """
        \\begin{tabular}{lll} % Mean +/- 95% confidence interval over 3 seeds.
        aggregator & attack none & x \\\\
        \\hline
        a & 0.6000 $\\pm$ 0.2484 & 0.5000 $\\pm$ 0.2484 \\\\
        b & 0.6001 $\\pm$ 0.2484 & 0.2000 $\\pm$ 0.2484 \\\\
        \\end{tabular}
        """,
        query("--columns attack --as latex").out());
  }

  @Test
  void aPapersTableHasPercentagesDeviationsAndAllVisibleWinnersInBold() {
    assertEquals(
        """
        \\begin{tabular}{@{}lll@{}}
        aggregator & attack none & x \\\\
        \\hline
        a & \\textbf{60.0 $\\pm$ 10.0} & \\textbf{50.0 $\\pm$ 10.0} \\\\
        b & \\textbf{60.0 $\\pm$ 10.0} & 20.0 $\\pm$ 10.0 \\\\
        \\hline
        \\multicolumn{3}{@{}l@{}}{\\footnotesize Mean $\\pm$ standard deviation over 3 seeds, in \\%.} \\\\
        \\end{tabular}
        """,
        query("--columns attack --as latex --percent --spread sd --bold aggregator").out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "--metric loss --spread sd --bold aggregator; | a | x | 3 | **0.5000** | 0.1000 |",
        "--compare aggregator a b --percent --spread sd; | x | 3 | 30.0 | 0.0 |",
        "--metric note:trust; | a | none | 3 | 0.2000 |",
        "--metric note:trust,workers:byzantine; | a | none | 3 | -0.5000 |",
        "--metric note:trust,workers:honest --percent; | a | none | 3 | 55.0 |",
        "--metric note:trust,steps:last,better:lower --worst attack; | a | none | 3 | 0.6000 |",
        "--metric note:trust,steps:last,better:higher --worst attack; | a | x | 3 | 0.5000 |"
      })
  void answers(String options, String row) {
    Outcome outcome = query(options + " --as markdown");
    assertTrue(outcome.out().contains(row), outcome.out() + outcome.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "--metric note:trsut; notes are radius, trust",
        "--metric note:radius,workers:honest; leave out the argument workers",
        "--metric note:trust,better:lower,better:higher; expected note:NAME",
        "--metric note:trust --bold attack; better:higher",
        "--metric loss --percent; not a share",
        "--spread sd --bootstrap; leave one",
        "--spread se; ci or sd",
        "--bold attack --compare aggregator a b; leave one",
        "--width 8cm; goes with --figure",
        "--figure map --width 8; a length"
      })
  void refuses(String options, String reason) {
    Outcome outcome = query(options);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains(reason), outcome.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"map", "curves"})
  @NeedsFonts
  void aFigureForAPaperHasTheWidthAndItsTextGoesToTheCaption(String kind) throws IOException {
    Outcome outcome =
        query("--metric note:trust --width 3.5in --figure %s --out %s/f".formatted(kind, root));
    try (PDDocument pdf = Loader.loadPDF(root.resolve("f.pdf").toFile())) {
      // A PDF's lengths are floats.
      assertEquals(3.5 * 72, pdf.getPage(0).getMediaBox().getWidth(), 1e-3);
      assertTrue(pdf.getVersion() <= 1.5f, "pdfTeX warns of version " + pdf.getVersion());
    }
    assertTrue(outcome.err().matches("(?s)caption: .*trust.*over the seeds.*"), outcome.err());
    String svg = Files.readString(root.resolve("f.svg"));
    assertTrue(svg.contains(kind.equals("map") ? ">x<" : ">x, honest<"));
    assertFalse(svg.contains("Mean trust") || svg.contains("seeds"));
  }

  @Test
  @NeedsFonts
  void aCaptionNamesNoBandIfThereIsOnlyOneSeed() throws IOException {
    entries.removeIf(entry -> entry.seed() > 0);
    new SweepFile("", List.of(), "", "", List.of("aggregator", "attack"), entries)
        .write(root.resolve("grid"), new GridOrigin(null, null));
    String caption =
        query("--metric note:trust --width 3.5in --figure curves --out %s/f".formatted(root)).err();
    assertTrue(caption.contains("Line: a single seed."), caption);
    assertFalse(caption.contains("Band"), caption);
  }

  @Test
  @NeedsFonts
  void aNoteOfEachWorkerHasALineForTheHonestAndOneForTheByzantine() throws IOException {
    String options = "--figure curves --columns aggregator --out %s/f --metric ".formatted(root);
    query(options + "note:trust");
    String svg = Files.readString(root.resolve("f.svg"));
    assertTrue(svg.contains(">a, honest<") && svg.contains(">a, Byzantine<"), svg);
    String numbers = Files.readString(root.resolve("f.csv"));
    assertTrue(numbers.contains("a,x,honest,1,0.5000"), numbers);
    assertTrue(numbers.contains("a,x,Byzantine,1,-0.5000"), numbers);

    query(options + "note:radius");
    assertFalse(Files.readString(root.resolve("f.svg")).contains("honest"));
  }

  @Test
  void cellsWithoutANoteAreLeftOutUnlessARunIsMissing() throws IOException {
    for (int seed = 0; seed < 3; seed++) {
      Files.delete(root.resolve("store/anone" + seed + "/plugin-notes.csv"));
    }
    String options = "--metric note:trust,workers:byzantine --as markdown";
    String table = query(options).out();
    assertTrue(table.contains("| a | x | 3 | -0.5000 |"), table);
    assertFalse(table.contains("| b |") || table.contains("none"), table);

    Files.delete(root.resolve("store/anone0/result.json"));
    String unfinished = query(options).out();
    assertTrue(unfinished.contains("| a | none |") && unfinished.contains("1 missing"), unfinished);
  }

  @Test
  void aFiguresNumbersDoNotReplaceTheTableThatTheSweepTrainedOn() throws IOException {
    Path table = Files.writeString(root.resolve("risk.csv"), "x,y\n1,0\n");
    Setting cell = Setting.EMPTY.with("experiment", "csv,file:" + table);
    List<SweepFile.Entry> onTable = new ArrayList<>();
    for (SweepFile.Entry entry : entries) {
      onTable.add(
          new SweepFile.Entry(
              entry.cell().with(cell), Setting.EMPTY, entry.seed(), false, entry.key(), ""));
    }
    new SweepFile("", List.of(), "", "", List.of("aggregator", "attack"), onTable)
        .write(root.resolve("grid"), new GridOrigin(null, null));
    Outcome outcome = query("--figure map --out " + root.resolve("risk"));
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("this command reads that file"), outcome.err());
    assertEquals("x,y\n1,0\n", Files.readString(table));
  }
}
