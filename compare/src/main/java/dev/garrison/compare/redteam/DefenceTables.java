package dev.garrison.compare.redteam;

import com.google.common.collect.Lists;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.results.CellRemarks;
import dev.garrison.compare.sweep.results.EstimateStyle;
import dev.garrison.compare.sweep.results.EstimateTable;
import dev.garrison.compare.sweep.results.SeedTables;
import dev.garrison.runner.notes.AttackNotes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the red teams of several defences over their seeds. Immutable. */
final class DefenceTables {
  private static final String WORST = "worst";
  private static final String UNDER = "under ";
  private static final String SUCCESS = "attack-success";

  /** What is measured of each defence: a score under an attack, or under its own worst one. */
  private record Measure(String attack, String score) {
    double of(Trial trial) {
      return score.equals(SUCCESS) ? trial.detail().success() : trial.last();
    }

    List<Trial> trials(Row row) {
      return row.counted().trials().stream().filter(trial -> !Double.isNaN(of(trial))).toList();
    }

    double mean(Row row) {
      return Arrays.stream(values(row)).average().orElse(Double.NaN);
    }

    double[] values(Row row) {
      return trials(row).stream().mapToDouble(this::of).toArray();
    }
  }

  private final List<String> defences;
  private final Map<Measure, Map<String, Row>> measured = new LinkedHashMap<>();

  private final UnaryOperator<String> label;

  /** Takes each defence's rows. The first defence is the one that is tested against the others. */
  DefenceTables(Map<String, List<Row>> redTeams) {
    this(redTeams, UnaryOperator.identity());
  }

  /** Returns the tables with the names of Python's attacks in place of their specs. */
  static DefenceTables forPeople(Map<String, List<Row>> redTeams) {
    List<String> attacks =
        joined(
            List.of(WORST),
            redTeams.values().stream().flatMap(List::stream).map(Row::attack).toList());
    return new DefenceTables(redTeams, attack -> PythonNames.shownAmong(attack, attacks));
  }

  private DefenceTables(Map<String, List<Row>> redTeams, UnaryOperator<String> label) {
    this.label = label;
    defences = List.copyOf(redTeams.keySet());
    redTeams.forEach((defence, rows) -> {
      rows.forEach(row -> add(row.attack(), row.metric().name(), defence, row));
      Row worst = Row.worstOf(rows);
      add(WORST, worst.metric().name(), defence, worst);
      rows.stream()
          .filter(row -> row.rates(Detail::success).findAny().isPresent())
          .forEach(row -> add(row.attack(), SUCCESS, defence, row));
    });
  }

  private void add(String attack, String score, String defence, Row row) {
    measured
        .computeIfAbsent(new Measure(attack, score), absent -> new LinkedHashMap<>())
        .put(defence, row);
  }

  /** A row for each defence and measure. */
  TextTable scores() {
    return scores("");
  }

  /** Returns the same for a paper, with the remarks as footnotes. */
  EstimateTable scoresWithFootnotes() {
    TextTable table = scores(UNDER);
    return new EstimateTable(
            table.withoutEmpty(table.columns()), EstimateStyle.DEFAULT, "", (row, column) -> false)
        .withRemarksAsFootnotes();
  }

  private TextTable scores(String worstPrefix) {
    List<List<String>> lines = new ArrayList<>();
    for (Measure measure : measured.keySet()) {
      for (Map.Entry<String, Row> row : measured.get(measure).entrySet()) {
        List<String> names = List.of(row.getKey(), label.apply(measure.attack()), measure.score());
        List<String> estimate = SeedTables.estimate(measure.values(row.getValue()));
        lines.add(
            joined(
                joined(names, estimate),
                List.of(String.join("; ", remarks(measure, row.getValue(), worstPrefix)))));
      }
    }
    return new TextTable(
        joined(
            joined(List.of("defence", "attack", "score"), SeedTables.ESTIMATE),
            List.of(EstimateTable.REMARK)),
        lines);
  }

  /** A column for each defence, perhaps with each row's best cells in bold. */
  EstimateTable summary(EstimateStyle style, boolean bold) {
    List<List<String>> lines = new ArrayList<>();
    IntStream.Builder seeds = IntStream.builder();
    CellRemarks footnotes = new CellRemarks();
    for (Measure measure : measured.keySet()) {
      Map<String, Row> rows = measured.get(measure);
      List<String> line = Lists.newArrayList(label.apply(measure.attack()), measure.score());
      for (String name : defences) {
        Row row = rows.get(name);
        if (row != null) {
          footnotes.add(lines.size(), line.size(), remarks(measure, row, UNDER));
        }
        line.add(row == null ? "" : style.brief(measure.values(row)));
      }
      lines.add(line);
      rows.values().forEach(row -> seeds.add(measure.values(row).length));
    }
    List<String> labels = List.of("attack", "score");
    List<Measure> measures = List.copyOf(measured.keySet());

    BiPredicate<Integer, Integer> isBold =
        (row, column) ->
            bold
                && column >= labels.size()
                && isBest(measures.get(row), defences.get(column - labels.size()), style);
    return new EstimateTable(
        new TextTable(joined(labels, defences), lines),
        style,
        style.legend(seeds.build()),
        isBold,
        footnotes);
  }

  private boolean isBest(Measure measure, String defence, EstimateStyle style) {
    Map<String, Row> rivals = measured.get(measure);
    if (!rivals.containsKey(defence)) {
      return false;
    }
    Row own = rivals.get(defence);
    int sign = measure.score().equals(SUCCESS) ? -1 : own.metric().sign();
    return style.isBest(
        measure.mean(own), rivals.values().stream().mapToDouble(measure::mean), sign);
  }

  /** The first defence less each other one, over equal seeds. */
  TextTable differences() {
    String first = defences.get(0);
    Map<List<String>, double[]> differences = new LinkedHashMap<>();
    for (String other : defences.subList(1, defences.size())) {
      measured.forEach((measure, rows) -> {
        if (rows.containsKey(first) && rows.containsKey(other)) {
          differences.put(
              List.of(first, other, label.apply(measure.attack()), measure.score()),
              paired(measure, rows.get(first), rows.get(other)));
        }
      });
    }
    return SeedTables.paired(
        List.of("defence", "minus", "attack", "score"),
        "difference",
        differences,
        EstimateStyle.DEFAULT);
  }

  private static double[] paired(Measure measure, Row first, Row second) {
    return measure.trials(first).stream()
        .flatMapToDouble(one ->
            measure.trials(second).stream()
                .filter(other -> other.key().seed() == one.key().seed())
                .mapToDouble(other -> measure.of(one) - measure.of(other)))
        .toArray();
  }

  /** Returns the remarks on a cell. The name of a defence's worst attack follows a prefix. */
  private List<String> remarks(Measure measure, Row row, String worstPrefix) {
    List<String> remarks = new ArrayList<>();
    if (!measure.attack().equals(row.attack())) {
      remarks.add(worstPrefix + label.apply(row.attack()));
    }
    if (row.diverged() > 0) {
      remarks.add(row.diverged() + " diverged");
    }
    if (row.halted() > 0) {
      remarks.add("halts training in " + row.halted());
    }
    remarks.addAll(row.remarks());
    if (!measure.score().equals(SUCCESS)) {
      remarks.remove(AttackNotes.RISING);
    }
    return remarks;
  }

  private static List<String> joined(Collection<String> first, Collection<String> rest) {
    return Stream.concat(first.stream(), rest.stream()).toList();
  }
}
