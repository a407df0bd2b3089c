package dev.garrison.compare.redteam;

import com.google.common.base.Joiner;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Table;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.HeatMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Draws several red teams' reports as one heat map, with a row per attack and a column per defence.
 * The clean runs come first, then the attacks by damage, the worst first. The strongest defences
 * are on the left.
 */
public final class Comparison {
  private static final String TITLE = "Mean final test";

  /** A defence and the results of the attacks on it. */
  private record Column(String name, ImmutableList<Row> rows) {
    Optional<Row> row(String attack) {
      return rows.stream().filter(row -> row.attack().equals(attack)).findAny();
    }

    double merit() {
      return rows.stream().mapToDouble(Row::merit).average().orElse(0);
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
    List<Column> columns = new ArrayList<>(read(folders, names));
    columns.sort(Comparator.comparingDouble(Column::merit).reversed());
    return AccuracyMap.figure(
        TITLE,
        metric(folders),
        note,
        columns.stream().map(Column::name).toList(),
        attacks(columns).stream().map(attack -> row(columns, attack)).toList());
  }

  /**
   * As {@link #draw}, for defences in several settings, each with a parent folder. There is a row
   * per name, in the given order, and a column per parent and attack.
   *
   * @throws UserException also if two reports have the same name and the same parent's name
   */
  public static Figure drawByParent(List<Path> folders, List<String> names, String note) {
    HeatMap map = byParent(folders, names);
    return AccuracyMap.figure(TITLE, metric(folders), note, map.columns(), map.rows());
  }

  static HeatMap byParent(List<Path> folders, List<String> names) {
    List<Column> reports = read(folders, names);
    Table<String, String, Column> table = HashBasedTable.create();
    List<String> parents = folders.stream().map(Comparison::parentName).toList();
    for (int i = 0; i < folders.size(); i++) {
      if (table.put(names.get(i), parents.get(i), reports.get(i)) != null) {
        throw UserException.option(
            "by-parent",
            "two reports are called %s/%s; tell them apart with --labels"
                .formatted(parents.get(i), names.get(i)));
      }
    }
    List<List<String>> heads =
        Lists.cartesianProduct(parents.stream().distinct().toList(), attacks(reports)).stream()
            .filter(head ->
                table.column(head.get(0)).values().stream()
                    .anyMatch(report -> report.row(head.get(1)).isPresent()))
            .toList();
    ImmutableList.Builder<HeatMap.Row> rows = ImmutableList.builder();
    for (String name : new LinkedHashSet<>(names)) {
      ImmutableList.Builder<HeatMap.Cell> cells = ImmutableList.builder();
      for (List<String> head : heads) {
        Optional<Column> report = Optional.ofNullable(table.get(name, head.get(0)));
        cells.add(AccuracyMap.cell(report.flatMap(found -> found.row(head.get(1)))));
      }
      rows.add(new HeatMap.Row(name, cells.build()));
    }
    return new HeatMap(
        ImmutableList.copyOf(
            Lists.transform(
                heads,
                head ->
                    head.get(0) + ": " + PythonNames.shownAmong(head.get(1), attacks(reports)))),
        rows.build());
  }

  private static String parentName(Path folder) {
    return Objects.toString(folder.toAbsolutePath().resolve("..").normalize().getFileName(), "");
  }

  private static List<Column> read(List<Path> folders, List<String> names) {
    EarlierResults.warnOfMixed(
        folders.stream()
            .filter(folder ->
                Files.exists(folder.resolve(Report.RUNS))
                    || Files.exists(folder.resolve(Setting.FILE)))
            .toList(),
        folder -> Optional.of(Setting.read(folder).map(Setting::build).orElse("not recorded")));
    warnOfOtherShards(folders);
    Criterion metric = metric(folders);
    return IntStream.range(0, folders.size())
        .mapToObj(i -> new Column(names.get(i), rows(folders.get(i), metric)))
        .toList();
  }

  /** Warns if the red teams gave their workers different examples, and names a folder of each. */
  static void warnOfOtherShards(List<Path> folders) {
    Map<String, Path> examples = new LinkedHashMap<>();
    for (Path folder : folders) {
      Setting.read(folder).ifPresent(setting -> examples.putIfAbsent(setting.shards(), folder));
    }
    if (examples.size() > 1) {
      System.err.println(
          "warn: these red teams divided the examples differently; --attacker-data is "
              + Joiner.on(", ").withKeyValueSeparator(" in ").join(examples));
    }
  }

  /** The score that all reports show, or else the usual one of their data. */
  static Criterion metric(List<Path> folders) {
    Set<Criterion> shown = new HashSet<>();
    Set<Criterion> usual = new LinkedHashSet<>();
    for (Path folder : folders) {
      Optional<ScoresFile> scores = ScoresFile.read(folder);
      shown.add(scores.map(ScoresFile::metric).orElse(Criterion.ACCURACY));
      usual.add(scores.map(ScoresFile::usual).orElse(Criterion.ACCURACY));
    }
    if (shown.size() > 1 && usual.size() > 1) {
      throw new UserException(
          "DIR: the red teams have different scores, %s; draw them apart"
              .formatted(Joiner.on(" and ").join(usual)));
    }
    return Iterables.getFirst(shown.size() > 1 ? usual : shown, Criterion.ACCURACY);
  }

  private static List<String> attacks(List<Column> columns) {
    return columns.stream()
        .flatMap(column -> column.rows().stream())
        .map(Row::attack)
        .distinct()
        .sorted(Row.cleanFirst(attack -> merit(columns, attack)))
        .toList();
  }

  static ImmutableList<Row> rows(Path folder, Criterion metric) {
    Path file = folder.resolve(Report.RUNS);
    if (!Files.isRegularFile(file)) {
      throw new UserException("DIR: %s: no red team's report is there".formatted(folder));
    }
    try {
      Optional<ScoresFile> scores = ScoresFile.read(folder);
      List<Trial> trials =
          DetailsFile.read(folder, CsvTables.readRuns(Files.readString(file))).stream()
              .map(trial -> scores.map(all -> all.complete(trial)).orElse(trial).judged(metric))
              .toList();
      Set<String> attacks = new LinkedHashSet<>();
      trials.forEach(trial -> attacks.add(trial.key().attack()));
      return Row.of(List.copyOf(attacks), trials);
    } catch (IOException | IllegalArgumentException e) {
      throw new UserException(file + ": cannot be read: " + e.getMessage(), e);
    }
  }

  private static double merit(List<Column> columns, String attack) {
    return columns.stream()
        .flatMap(column -> column.row(attack).stream())
        .mapToDouble(Row::merit)
        .average()
        .orElseThrow();
  }

  private static HeatMap.Row row(List<Column> columns, String attack) {
    return new HeatMap.Row(
        PythonNames.shownAmong(attack, attacks(columns)),
        columns.stream()
            .map(column -> AccuracyMap.cell(column.row(attack)))
            .collect(ImmutableList.toImmutableList()));
  }
}
