package dev.garrison.compare.sweep.results;

import com.google.common.collect.Multimaps;
import com.google.common.primitives.Doubles;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Cells with a score, perhaps reduced to the worst or the best along some axes. Immutable.
 *
 * @param axes that tell the lines apart
 * @param picked axes along which a line was chosen
 */
record Answer(
    String title,
    Score score,
    EstimateStyle style,
    List<String> axes,
    List<String> picked,
    List<Line> lines) {
  /**
   * @param values by seed; none until every cell that the line stands for has a result
   * @param validation of the cell, or the worst of those that it is the worst of
   */
  record Line(Cell cell, SortedMap<Long, Double> values, double validation) {
    double[] samples() {
      return Doubles.toArray(values.values());
    }

    double mean() {
      return Statistics.mean(samples());
    }

    String get(String key) {
      return cell.setting().get(key);
    }
  }

  static Answer of(
      List<Cell> cells,
      List<String> axes,
      Score score,
      EstimateStyle style,
      boolean atBestStep,
      Optional<Criterion> chooser) {
    Comparator<Cell> order = (one, other) -> 0;
    for (String axis : axes) {
      List<String> values =
          cells.stream().map(cell -> cell.setting().get(axis)).distinct().toList();
      order = order.thenComparingInt(cell -> values.indexOf(cell.setting().get(axis)));
    }
    return new Answer(
        score.title(),
        score,
        style,
        axes,
        List.of(),
        cells.stream()
            .sorted(order)
            .map(cell -> new Line(cell, score.of(cell), cell.validation(atBestStep, chooser)))
            .toList());
  }

  /** A sentence on the constant answer's score, after a space; empty if that is unknown. */
  String constantNote() {
    DoubleSummaryStatistics all =
        lines.stream()
            .mapToDouble(line -> score.constant(line.cell()))
            .filter(Double::isFinite)
            .summaryStatistics();
    return all.getCount() == 0
        ? ""
        : DoubleStream.of(all.getMin(), all.getMax())
            .mapToObj(value ->
                score.share()
                    ? String.format(Locale.ROOT, "%.1f%%", 100 * value)
                    : TextTable.number(value))
            .distinct()
            .collect(Collectors.joining(" to ", " A constant answer scores ", "."));
  }

  /**
   * A sentence on the runs in which no attacker acted, after a space; empty if no mean omits one.
   */
  String idleNote() {
    int idle =
        lines.stream()
            .map(Line::cell)
            .mapToInt(cell -> cell.runs().size() - cell.counted().size())
            .sum();
    return idle == 0 ? "" : " Runs left out since no attacker acted: " + idle + ".";
  }

  Answer titled(String other) {
    return new Answer(other, score, style, axes, picked, lines);
  }

  Answer worst(String axis) {
    return reduce(
        axis,
        "worst " + Setting.shortName(axis),
        true,
        group -> {
          Line line = greatest(group, one -> -score.sign() * one.mean());
          return new Line(
              line.cell(),
              line.values(),
              group.stream().mapToDouble(Line::validation).min().orElseThrow());
        });
  }

  Answer best(String axis) {
    return reduce(
        axis,
        "best " + Setting.shortName(axis),
        false,
        group -> greatest(group, one -> score.sign() * one.mean()));
  }

  Answer select(String axis) {
    return reduce(
        axis,
        Setting.shortName(axis) + " by validation",
        false,
        group -> greatest(group, Line::validation));
  }

  /** Returns the settings of the lines that are best among those that differ only along an axis. */
  Set<Setting> winners(String axis) {
    Set<Setting> winners = new HashSet<>();
    List<String> rest = axes.stream().filter(key -> !Setting.isUnder(axis, key)).toList();
    for (List<Line> rivals : by(rest).values()) {
      for (Line line : rivals) {
        if (style.isBest(line.mean(), rivals.stream().mapToDouble(Line::mean), score.sign())) {
          winners.add(line.cell().setting());
        }
      }
    }
    return winners;
  }

  private static Line greatest(List<Line> group, ToDoubleFunction<Line> merit) {
    return group.stream()
        .filter(line -> !Double.isNaN(merit.applyAsDouble(line)))
        .max(Comparator.comparingDouble(merit))
        .orElse(group.get(0));
  }

  /** A worst case needs all of its cells; a best one does without those that cannot be. */
  private Answer reduce(
      String axis, String words, boolean needsAll, Function<List<Line>, Line> pick) {
    List<String> rest = axes.stream().filter(key -> !Setting.isUnder(axis, key)).toList();
    List<Line> kept = new ArrayList<>();
    for (List<Line> group : by(rest).values()) {
      List<Line> possible =
          group.stream().filter(line -> needsAll || line.cell().isPossible()).toList();
      kept.add(
          possible.isEmpty()
              ? group.get(0)
              : possible.stream()
                  .filter(line -> line.values().isEmpty())
                  .findFirst()
                  .orElseGet(() -> pick.apply(possible)));
    }
    return new Answer(
        title + ", " + words,
        score,
        style,
        rest,
        Stream.concat(picked.stream(), axes.stream().filter(key -> !rest.contains(key))).toList(),
        kept);
  }

  /** The lines by their values of some keys, in the grid's order. */
  Map<Setting, List<Line>> by(List<String> keys) {
    return Multimaps.asMap(Multimaps.index(lines, line -> line.cell().setting().only(keys)));
  }

  List<String> others(String axis) {
    return axes.stream().filter(key -> !key.equals(axis)).toList();
  }

  List<String> values(String axis) {
    return lines.stream().map(line -> line.get(axis)).distinct().toList();
  }

  static Optional<Line> find(List<Line> group, String axis, String value) {
    return group.stream().filter(line -> line.get(axis).equals(value)).findFirst();
  }

  /** Headings for keys: their short names, unless two would be the same. */
  static List<String> names(List<String> keys) {
    List<String> names = keys.stream().map(Setting::shortName).toList();
    return Set.copyOf(names).size() == keys.size() && !names.contains("mean") ? names : keys;
  }
}
