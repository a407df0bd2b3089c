package dev.garrison.compare.redteam;

import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.results.CellRemarks;
import dev.garrison.compare.sweep.results.EstimateStyle;
import dev.garrison.compare.sweep.results.EstimateTable;
import dev.garrison.compare.sweep.results.SeedTables;
import dev.garrison.results.records.EvaluationLine;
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
  /** Stands for each defence's own worst attack. */
  static final String WORST = "worst";

  private static final String UNDER = "under ";
  private static final String SUCCESS = "attack-success";
  private static final List<String> REJECTED =
      List.of(EvaluationLine.REJECTED_LIARS, EvaluationLine.REJECTED_HONEST);

  /** A defence's rows at one point of a grid, which has a value for each axis. */
  record Results(List<String> point, String defence, List<Row> rows) {}

  /** What is measured of each defence: a score under an attack, or under its own worst one. */
  private record Measure(List<String> point, String attack, String score) {
    double of(Trial trial) {
      if (REJECTED.contains(score)) {
        return trial.model().scores().getOrDefault(score, Double.NaN);
      }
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

  private final List<String> axes;
  private final List<String> defences;
  private final Map<Measure, Map<String, Row>> measured = new LinkedHashMap<>();

  private final UnaryOperator<String> label;

  /**
   * Returns the tables of the models' scores. The first defence is tested against the others.
   *
   * @param forPeople whether Python's attacks have their names in place of their specs
   */
  static DefenceTables ofScores(List<String> axes, List<Results> all, boolean forPeople) {
    DefenceTables tables = new DefenceTables(axes, all, forPeople);
    for (Results own : all) {
      own.rows().forEach(row -> tables.add(own, row.attack(), row.metric().name(), row));
      Row worst = Row.worstOf(own.rows());
      tables.add(own, WORST, worst.metric().name(), worst);
      own.rows().stream()
          .filter(row -> row.rates(Detail::success).findAny().isPresent())
          .forEach(row -> tables.add(own, row.attack(), SUCCESS, row));
    }
    return tables;
  }

  /** Returns those of the shares of rejected liars and honest workers, as far as runs have them. */
  static DefenceTables ofRejections(List<String> axes, List<Results> all, boolean forPeople) {
    DefenceTables tables = new DefenceTables(axes, all, forPeople);
    for (Results own : all) {
      for (Row row : own.rows()) {
        REJECTED.stream()
            .filter(score -> new Measure(own.point(), row.attack(), score).values(row).length > 0)
            .forEach(score -> tables.add(own, row.attack(), score, row));
      }
    }
    return tables;
  }

  private DefenceTables(List<String> axes, List<Results> all, boolean forPeople) {
    this.axes = axes;
    defences = all.stream().map(Results::defence).distinct().toList();
    List<String> attacks =
        joined(
            List.of(WORST),
            all.stream().flatMap(own -> own.rows().stream()).map(Row::attack).toList());
    label = attack -> forPeople ? PythonNames.shownAmong(attack, attacks) : attack;
  }

  private void add(Results own, String attack, String score, Row row) {
    measured
        .computeIfAbsent(new Measure(own.point(), attack, score), absent -> new LinkedHashMap<>())
        .put(own.defence(), row);
  }

  /** Returns the first cells of a measure's row: its point, some defences, its attack and score. */
  private List<String> names(Measure measure, String... defences) {
    return joined(
        joined(measure.point(), List.of(defences)),
        List.of(label.apply(measure.attack()), measure.score()));
  }

  private List<String> headings(String... ofDefences) {
    return joined(joined(axes, List.of(ofDefences)), List.of("attack", "score"));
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
        List<String> names = names(measure, row.getKey());
        List<String> estimate = SeedTables.estimate(measure.values(row.getValue()));
        lines.add(
            joined(
                joined(names, estimate),
                List.of(String.join("; ", remarks(measure, row.getValue(), worstPrefix)))));
      }
    }
    return new TextTable(
        joined(joined(headings("defence"), SeedTables.ESTIMATE), List.of(EstimateTable.REMARK)),
        lines);
  }

  /** A column for each defence, perhaps with each row's best cells in bold. */
  EstimateTable summary(EstimateStyle style, boolean bold) {
    List<List<String>> lines = new ArrayList<>();
    IntStream.Builder seeds = IntStream.builder();
    CellRemarks footnotes = new CellRemarks();
    for (Measure measure : measured.keySet()) {
      Map<String, Row> rows = measured.get(measure);
      List<String> line = new ArrayList<>(names(measure));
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
    List<String> labels = headings();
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
              names(measure, first, other), paired(measure, rows.get(first), rows.get(other)));
        }
      });
    }
    return SeedTables.paired(
        headings("defence", "minus"), "difference", differences, EstimateStyle.DEFAULT);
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
