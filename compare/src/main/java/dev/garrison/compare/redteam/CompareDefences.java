package dev.garrison.compare.redteam;

import com.google.common.collect.Multimaps;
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
import dev.garrison.runner.shortform.TypedNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes the tables of Python's {@code garrison.compare}, once its red teams are done. */
public final class CompareDefences {

  private static final OptionSet OPTIONS = new OptionSet().with(EstimateStyle.OPTIONS);
  private static final Option<Boolean> BOLD = OPTIONS.flag("bold", "each row's best cells in bold");

  private CompareDefences() {}

  /**
   * Writes the tables, and returns the exit status.
   *
   * @param words a folder with a {@link ComparisonFile}. The options of the summary's style may
   *     follow
   */
  public static int run(String... words) {
    return TypedNames.run(words, () -> write(Path.of(words[0]), options(words)));
  }

  private static OptionValues options(String[] words) {
    return Arguments.parse(OPTIONS.options(), Arrays.copyOfRange(words, 1, words.length));
  }

  private static int write(Path dir, OptionValues options) throws IOException {
    ComparisonFile file = ComparisonFile.read(dir);
    List<ComparisonFile.Team> teams = file.teams(false);
    List<Path> folders = teams.stream().map(team -> dir.resolve(team.folder())).toList();
    Multimaps.index(teams, ComparisonFile.Team::point)
        .asMap()
        .values()
        .forEach(rivals ->
            Comparison.warnOfOtherShards(
                rivals.stream().map(team -> dir.resolve(team.folder())).toList()));
    Criterion metric = Comparison.metric(folders);
    List<DefenceTables.Results> results = new ArrayList<>();
    RunWarnings warnings = new RunWarnings();
    for (ComparisonFile.Team team : teams) {
      Path folder = dir.resolve(team.folder());
      for (RunWarnings.Warning found :
          ScoresFile.read(folder).map(ScoresFile::allWarnings).orElse(List.of())) {
        String name = file.axes().isEmpty() ? team.defence() : file.cell(team).toString();
        String run = name + (found.run().isEmpty() ? "" : ", " + found.run());
        warnings.add(new RunWarnings.Warning(found.text(), run));
      }
      results.add(
          new DefenceTables.Results(team.point(), team.defence(), Comparison.rows(folder, metric)));
    }
    warnings.writeInto(dir);
    List<String> axes = file.axes().stream().map(ComparisonFile::keyword).toList();
    DefenceTables tables = DefenceTables.ofScores(axes, results, false);
    DefenceTables shown = DefenceTables.ofScores(axes, results, true);
    Durable.write(
        dir.resolve("detection.csv"),
        DefenceTables.ofRejections(axes, results, false).scores().in(TextTable.Format.CSV));
    writeForPeople(
        dir,
        "detection",
        DefenceTables.ofRejections(axes, results, true).summary(EstimateStyle.of(options), false));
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
    if (!tables.differences().rows().isEmpty()) {
      SeedTables.tooFewForTests(results.getFirst().rows().getFirst().trials().size())
          .ifPresent(note -> System.err.println("note: " + note));
    }
    return 0;
  }

  static void writeSummary(Path dir, EstimateTable data, EstimateTable table) throws IOException {
    Durable.write(dir.resolve("summary.csv"), data.in(TextTable.Format.CSV));
    writeForPeople(dir, "summary", table);
  }

  private static void writeForPeople(Path dir, String name, EstimateTable table)
      throws IOException {
    Durable.write(dir.resolve(name + ".tex"), table.in(TextTable.Format.LATEX));
    String legend = table.legend().isEmpty() ? "" : "\n" + table.legend() + "\n";
    Durable.write(dir.resolve(name + ".txt"), table.in(TextTable.Format.TEXT) + legend);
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
