package dev.garrison.tools.redteam;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.runner.figures.Figure;
import dev.garrison.runner.figures.HeatMap;
import dev.garrison.tools.internal.EarlierResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Draws several red teams' reports as one heat map, with a row per attack and a column per defence.
 * The clean runs come first, then the attacks by damage, the worst first. The strongest defences
 * are on the left.
 */
public final class Comparison {
  /** A defence and the results of the attacks on it. */
  private record Column(String name, ImmutableList<Row> rows) {
    Optional<Row> row(String attack) {
      return rows.stream().filter(row -> row.attack().equals(attack)).findAny();
    }

    double mean() {
      return rows.stream().mapToDouble(Row::mean).average().orElse(0);
    }
  }

  private Comparison() {}

  /**
   * Draws the heat map.
   *
   * @param folders the red teams' {@code --report-dir} folders
   * @param names the defences' names, one per folder
   * @param note what all have in common, one line; may be empty
   * @throws UserException if a folder has no red team's report
   */
  public static Figure draw(List<Path> folders, List<String> names, String note) {
    EarlierResults.warnOfMixed(
        folders.stream()
            .filter(
                folder ->
                    Files.exists(folder.resolve(Report.RUNS))
                        || Files.exists(folder.resolve(Setting.FILE)))
            .toList(),
        folder -> Optional.of(Setting.read(folder).map(Setting::build).orElse("not recorded")));
    List<Column> columns = new ArrayList<>();
    Set<String> attacks = new LinkedHashSet<>();
    for (int i = 0; i < folders.size(); i++) {
      ImmutableList<Row> rows = rows(folders.get(i));
      rows.forEach(row -> attacks.add(row.attack()));
      columns.add(new Column(names.get(i), rows));
    }
    columns.sort(Comparator.comparingDouble(Column::mean).reversed());
    return AccuracyMap.figure(
        "Mean final test accuracy (%)",
        note,
        columns.stream().map(Column::name).toList(),
        attacks.stream()
            .sorted(Row.cleanFirst(attack -> mean(columns, attack)))
            .map(attack -> row(columns, attack))
            .toList());
  }

  private static ImmutableList<Row> rows(Path folder) {
    Path file = folder.resolve(Report.RUNS);
    if (!Files.isRegularFile(file)) {
      throw new UserException("DIR: %s: no red team's report is there".formatted(folder));
    }
    try {
      ImmutableList<Trial> trials = CsvTables.readRuns(Files.readString(file));
      Set<String> attacks = new LinkedHashSet<>();
      trials.forEach(trial -> attacks.add(trial.key().attack()));
      return Row.of(List.copyOf(attacks), trials);
    } catch (IOException | IllegalArgumentException e) {
      throw new UserException(file + ": cannot be read: " + e.getMessage(), e);
    }
  }

  private static double mean(List<Column> columns, String attack) {
    return columns.stream()
        .flatMap(column -> column.row(attack).stream())
        .mapToDouble(Row::mean)
        .average()
        .orElseThrow();
  }

  private static HeatMap.Row row(List<Column> columns, String attack) {
    return new HeatMap.Row(
        attack,
        columns.stream()
            .map(column -> AccuracyMap.cell(column.row(attack)))
            .collect(ImmutableList.toImmutableList()));
  }
}
