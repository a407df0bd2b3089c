package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.results.figures.Figure;
import dev.garrison.results.figures.HeatMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Draws final scores as a heat map with a row per attack. */
final class AccuracyMap {
  private static final String SIGNS = "div.: the run diverged and counts as %s   –: not done";
  private static final String TARGETED =
      "\nscore/success of a targeted attack: the more success, the darker";
  private static final String IDLE = "idle";
  private static final int PERCENT = 100;

  private AccuracyMap() {}

  /**
   * A map of a red team's runs, with a column per seed and one for the mean.
   *
   * @param rows at least one
   * @param seeds the requested seeds
   * @param defence short description of the attacked defence
   */
  static Figure of(List<Row> rows, List<Long> seeds, String defence) {
    ImmutableList.Builder<String> columns = ImmutableList.builder();
    seeds.forEach(seed -> columns.add("seed " + seed));
    if (seeds.size() > 1) {
      columns.add("mean");
    }
    List<HeatMap.Row> lines = new ArrayList<>();
    for (Row row : rows) {
      ImmutableList.Builder<HeatMap.Cell> cells = ImmutableList.builder();
      seeds.forEach(seed -> cells.add(cell(row.only(seed))));
      if (seeds.size() > 1) {
        cells.add(cell(row));
      }
      lines.add(new HeatMap.Row(row.label(rows), cells.build()));
    }
    return figure("Final test", rows.get(0).metric(), defence, columns.build(), lines);
  }

  /**
   * A map of any runs.
   *
   * @param note what all runs have in common; may be empty
   */
  static Figure figure(
      String title, Criterion metric, String note, List<String> columns, List<HeatMap.Row> rows) {
    HeatMap map = new HeatMap(ImmutableList.copyOf(columns), ImmutableList.copyOf(rows));
    String below = (note.isEmpty() ? "" : note + "\n") + SIGNS.formatted(worst(metric));
    if (rows.stream().flatMap(row -> row.cells().stream()).anyMatch(c -> c.text().contains("/"))) {
      below += TARGETED;
    }
    if (rows.stream()
        .flatMap(row -> row.cells().stream())
        .anyMatch(cell -> cell.text().equals(IDLE))) {
      below += "\n" + IDLE + ": no attacker acted, so no mean counts the run";
    }
    return metric.isShare()
        ? map.figure(title + " " + metric + " (%)", below)
        : map.plainFigure(title + " " + metric, below);
  }

  /** What a run that diverged counts as. */
  static String worst(Criterion metric) {
    return metric.isShare() ? "0" : TextTable.number(metric.worst());
  }

  /** The cell with the mean of runs, if there are any. */
  static HeatMap.Cell cell(Optional<Row> runs) {
    return runs.map(AccuracyMap::cell).orElse(new HeatMap.Cell("–", Double.NaN));
  }

  /** A backdoor leaves the score high, so its success stands beside it and darkens the cell. */
  private static HeatMap.Cell cell(Row row) {
    HeatMap.Cell score = score(row);
    OptionalDouble success = row.rates(Detail::success).average();
    if (success.isEmpty()) {
      return score;
    }
    double percent = PERCENT * success.getAsDouble();
    return new HeatMap.Cell(
        score.text() + "/" + Math.round(percent),
        row.metric().isShare() ? Math.min(score.percent(), PERCENT - percent) : Double.NaN);
  }

  private static HeatMap.Cell score(Row row) {
    if (row.idle() == row.trials().size()) {
      return new HeatMap.Cell(IDLE, Double.NaN);
    }
    if (row.halted() > 0) {
      return new HeatMap.Cell("halt", Double.NaN);
    }
    if (!row.metric().isShare()) {
      return row.diverged() > 0
          ? new HeatMap.Cell("div.", Double.NaN)
          : new HeatMap.Cell(TextTable.brief(row.mean()), row.mean());
    }
    return row.diverged() == row.counted().trials().size()
        ? new HeatMap.Cell("div.", 0)
        : new HeatMap.Cell(Long.toString(Math.round(PERCENT * row.mean())), PERCENT * row.mean());
  }
}
