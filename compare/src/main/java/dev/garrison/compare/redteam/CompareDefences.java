package dev.garrison.compare.redteam;

import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.results.EstimateStyle;
import dev.garrison.compare.sweep.results.EstimateTable;
import dev.garrison.compare.sweep.results.SeedTables;
import dev.garrison.core.OptionValues;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.shortform.TypedNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Writes the tables of Python's {@code garrison.compare}, once its red teams are done. */
public final class CompareDefences extends ConsoleProgram {
  /** The file with a defence's name on each line. */
  static final String NAMES = "defences.txt";

  private static final OptionSet OPTIONS = new OptionSet().with(EstimateStyle.OPTIONS);
  private static final Option<Boolean> BOLD = OPTIONS.flag("bold", "each row's best cells in bold");

  private CompareDefences() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words a folder whose {@code defences.txt} has a defence's name on each line; the red
   *     team of line K is in its subfolder K. The options of the summary's style may follow
   */
  public static void main(String[] words) {
    System.exit(TypedNames.run(words, () -> write(Path.of(words[0]), options(words))));
  }

  private static OptionValues options(String[] words) {
    return Arguments.parse(OPTIONS.options(), Arrays.copyOfRange(words, 1, words.length));
  }

  private static int write(Path dir, OptionValues options) throws IOException {
    List<String> names = Files.readAllLines(dir.resolve(NAMES));
    List<Path> folders =
        IntStream.rangeClosed(1, names.size()).mapToObj(k -> dir.resolve("" + k)).toList();
    Comparison.warnOfOtherShards(folders);
    Criterion metric = Comparison.metric(folders);
    Map<String, List<Row>> redTeams = new LinkedHashMap<>();
    RunWarnings warnings = new RunWarnings();
    for (int k = 0; k < names.size(); k++) {
      for (RunWarnings.Warning found :
          ScoresFile.read(folders.get(k)).map(ScoresFile::allWarnings).orElse(List.of())) {
        String run = names.get(k) + (found.run().isEmpty() ? "" : ", " + found.run());
        warnings.add(new RunWarnings.Warning(found.text(), run));
      }
      redTeams.put(names.get(k), Comparison.rows(folders.get(k), metric));
    }
    warnings.writeInto(dir);
    DefenceTables tables = new DefenceTables(redTeams);
    DefenceTables shown = DefenceTables.forPeople(redTeams);
    EstimateStyle style = EstimateStyle.of(options);
    if (style.percent() && !metric.isShare() && !metric.isOwn()) {
      System.err.println(
          "warn: percent is ignored, since %s is not a share".formatted(metric.label()));
      style = new EstimateStyle(style.spread(), false, true);
    }
    writeSummary(dir, shown.summary(style, false), shown.summary(style, BOLD.get(options)));
    write(dir, "scores", tables.scores(), shown.scores());
    Durable.write(
        dir.resolve("scores.tex"), shown.scoresWithFootnotes().in(TextTable.Format.LATEX));
    write(dir, "differences", tables.differences(), shown.differences());
    Durable.write(
        dir.resolve("differences.tex"),
        withoutEmpty(shown.differences()).in(TextTable.Format.LATEX));
    if (names.size() > 1) {
      SeedTables.tooFewForTests(redTeams.get(names.get(0)).get(0).trials().size())
          .ifPresent(note -> System.err.println("note: " + note));
    }
    return 0;
  }

  static void writeSummary(Path dir, EstimateTable data, EstimateTable table) throws IOException {
    Durable.write(dir.resolve("summary.csv"), data.in(TextTable.Format.CSV));
    Durable.write(dir.resolve("summary.tex"), table.in(TextTable.Format.LATEX));
    String legend = table.legend().isEmpty() ? "" : "\n" + table.legend() + "\n";
    Durable.write(dir.resolve("summary.txt"), table.in(TextTable.Format.TEXT) + legend);
  }

  private static void write(Path dir, String name, TextTable data, TextTable table)
      throws IOException {
    Durable.write(dir.resolve(name + ".csv"), data.in(TextTable.Format.CSV));
    Durable.write(dir.resolve(name + ".txt"), withoutEmpty(table).in(TextTable.Format.TEXT));
  }

  private static TextTable withoutEmpty(TextTable table) {
    return table.withoutEmpty(table.rows().isEmpty() ? List.of() : table.columns());
  }
}
