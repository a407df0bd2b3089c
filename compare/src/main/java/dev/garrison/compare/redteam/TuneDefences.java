package dev.garrison.compare.redteam;

import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.results.Tuning;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.core.cli.Program;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Has a sweep's {@link Tuning} choose among the values that Python's {@code compare} has tried. */
public final class TuneDefences {
  private TuneDefences() {}

  /**
   * Writes {@code tuning.csv}, with a row for each team that tries values, in their order.
   *
   * @param words the comparison's folder, and perhaps the score to choose by
   * @return the exit status
   */
  public static int run(String... words) {
    return Program.run(() -> {
      Optional<Criterion> given = words.length > 1 ? Criterion.find(words[1]) : Optional.empty();
      write(Path.of(words[0]), given);
      return 0;
    });
  }

  private static void write(Path dir, Optional<Criterion> given) throws IOException {
    ComparisonFile file = ComparisonFile.read(dir);
    List<ComparisonFile.Team> teams = file.teams(true);
    Path first = dir.resolve(teams.getFirst().folder());
    Criterion metric = given.orElseGet(() -> ScoresFile.read(first).orElseThrow().usual());
    Tuning tuning =
        new Tuning(
            ComparedRuns.entries(dir, file, true), new RunStore(dir), false, Optional.of(metric));
    List<String> options =
        teams.stream()
            .flatMap(team -> candidate(team).values().keySet().stream())
            .distinct()
            .toList();
    List<List<String>> rows = new ArrayList<>();
    for (ComparisonFile.Team team : teams) {
      Setting cell = file.cell(team);
      Setting candidate = candidate(team);
      List<String> row = new ArrayList<>(team.point());
      row.add(team.defence());
      options.forEach(option -> row.add(candidate.get(option)));
      row.add(metric.name());
      row.add(TextTable.number(metric.sign() * tuning.worstMerit(cell, candidate)));
      row.add(Boolean.toString(tuning.choice(cell).equals(candidate)));
      rows.add(row);
    }
    List<String> columns = new ArrayList<>(file.axes());
    columns.add(ComparisonFile.DEFENCE);
    columns.addAll(options);
    columns.addAll(List.of("score", Setting.VALIDATION, "chosen"));
    TextTable table = new TextTable(columns.stream().map(ComparisonFile::keyword).toList(), rows);
    Durable.write(dir.resolve("tuning.csv"), table.in(TextTable.Format.CSV));
  }

  private static Setting candidate(ComparisonFile.Team team) {
    return new Setting(team.tuned()).without(Setting.VALIDATION);
  }
}
