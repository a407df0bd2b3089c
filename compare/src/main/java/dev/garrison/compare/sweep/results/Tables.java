package dev.garrison.compare.sweep.results;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import com.google.common.primitives.Doubles;
import dev.garrison.compare.assessment.IdleSeeds;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.UserException;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.notes.AttackNotes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** An answer as a table. */
final class Tables {
  /** The columns of the spread, which one seed leaves empty. */
  static final ImmutableList<String> INTERVAL = ImmutableList.of("95% from", "to");

  private Tables() {}

  /** A row for each line. Columns without any value are left out. */
  static TextTable list(Answer answer) {
    Map<String, Function<Answer.Line, String>> columns = new LinkedHashMap<>();
    List<String> keys =
        Streams.concat(
                answer.axes().stream(),
                answer.picked().stream(),
                answer.lines().stream()
                    .flatMap(line -> line.cell().tuned().values().keySet().stream()))
            .distinct()
            .toList();
    Streams.forEachPair(
        Answer.names(keys).stream(),
        keys.stream(),
        (name, key) -> columns.put(name, line -> line.get(key)));
    columns.put("seeds", line -> "" + line.values().size());
    EstimateStyle style = answer.style();
    List<String> estimate = style.columns("mean");
    for (String name : estimate) {
      columns.put(name, line -> style.cells(line.samples()).get(estimate.indexOf(name)));
    }
    Set<String> always = Set.copyOf(columns.keySet());
    List<String> defence =
        answer.axes().stream().filter(key -> !Setting.isUnder("attack", key)).toList();
    Map<Setting, List<Answer.Line>> alike = answer.by(defence);
    columns.put(
        "difference to clean",
        line ->
            Answer.find(alike.get(line.cell().setting().only(defence)), "attack", Setting.NONE)
                .filter(clean -> !clean.equals(line))
                .map(clean -> style.number(line.mean() - clean.mean()))
                .orElse(""));
    Score success = Score.named(EvaluationLine.ATTACK_SUCCESS);
    if (!answer.score().title().equals(success.title())) {
      columns.put(
          EvaluationLine.ATTACK_SUCCESS,
          line -> style.number(Statistics.mean(Doubles.toArray(success.of(line.cell()).values()))));
    }
    columns.put(Setting.PUBLISHED, line -> line.get(Setting.PUBLISHED));
    columns.put(EstimateTable.REMARK, line -> String.join("; ", remarks(line.cell())));
    columns.put("constant answer", line -> style.number(answer.score().constant(line.cell())));
    columns.put(
        "useless",
        line ->
            line.cell().useless() > 0
                ? line.cell().useless() + " of " + line.cell().runs().size()
                : "");
    columns
        .entrySet()
        .removeIf(column ->
            !always.contains(column.getKey())
                && answer.lines().stream().map(column.getValue()).allMatch(String::isEmpty));
    return new TextTable(
        List.copyOf(columns.keySet()),
        answer.lines().stream()
            .map(line -> columns.values().stream().map(column -> column.apply(line)).toList())
            .toList());
  }

  /** The same with a legend, and with the means of some settings in bold. */
  static EstimateTable list(Answer answer, Set<Setting> bold) {
    TextTable table = list(answer);
    int means = table.columns().indexOf("mean");
    return new EstimateTable(
        table,
        answer.style(),
        answer.style().unit(),
        (row, column) ->
            column == means && bold.contains(answer.lines().get(row).cell().setting()));
  }

  private static List<String> remarks(Cell cell) {
    long diverged = cell.runs().values().stream().filter(run -> run.result().diverged()).count();
    long skipping = cell.runs().values().stream().filter(FinishedRun::skippedMostSteps).count();
    int missing = cell.entries().size() - cell.runs().size();
    if (!cell.isPossible()) {
      return List.of("cannot be");
    }
    Set<String> remarks = new LinkedHashSet<>();
    remarks.add(
        ((diverged > 0 ? diverged + " diverged " : "") + (missing > 0 ? missing + " missing" : ""))
            .strip());
    remarks.add(skipping > 0 ? skipping + " skipped most steps" : "");
    remarks.addAll(
        IdleSeeds.remarks(cell.runs().values(), FinishedRun::isIdle, FinishedRun::attackRemarks));
    remarks.remove("");
    return List.copyOf(remarks);
  }

  /** A column for each value of an axis, with a legend, and the cells of some settings in bold. */
  static EstimateTable pivot(Answer answer, String axis, Set<Setting> bold) {
    List<List<String>> rows = new ArrayList<>();
    Set<List<Integer>> boldCells = new HashSet<>();
    CellRemarks footnotes = new CellRemarks();
    for (Map.Entry<Setting, List<Answer.Line>> group : answer.by(answer.others(axis)).entrySet()) {
      List<String> row = new ArrayList<>(group.getKey().values().values());
      for (String value : answer.values(axis)) {
        Optional<Answer.Line> line = Answer.find(group.getValue(), axis, value);
        if (line.isPresent() && bold.contains(line.get().cell().setting())) {
          boldCells.add(List.of(rows.size(), row.size()));
        }
        line.ifPresent(found -> footnotes.add(rows.size(), row.size(), remarks(answer, found)));
        row.add(line.map(found -> answer.style().brief(found.samples())).orElse(""));
      }
      rows.add(row);
    }
    Stream<String> headings =
        answer.values(axis).stream().map(value -> Setting.EMPTY.with(axis, value).toString());
    TextTable table = new TextTable(row(Answer.names(answer.others(axis)), headings), rows);
    String legend =
        answer.style().legend(answer.lines().stream().mapToInt(line -> line.values().size()));
    return new EstimateTable(
        table,
        answer.style(),
        legend,
        (row, column) -> boldCells.contains(List.of(row, column)),
        footnotes);
  }

  /** Returns the remarks that concern a line's score. */
  private static List<String> remarks(Answer answer, Answer.Line line) {
    boolean isSuccess =
        answer.title().startsWith(Score.named(EvaluationLine.ATTACK_SUCCESS).title());
    return remarks(line.cell()).stream()
        .filter(remark -> isSuccess || !remark.equals(AttackNotes.RISING))
        .toList();
  }

  /** One value of an axis less another, over equal seeds, for each setting that has both. */
  static TextTable comparison(Answer answer, String axis, String first, String second) {

    Map<List<String>, double[]> differences = new LinkedHashMap<>();
    answer
        .by(answer.others(axis))
        .forEach((name, group) -> {
          Map<Long, Double> a = values(group, axis, first);
          Map<Long, Double> b = values(group, axis, second);
          differences.put(
              List.copyOf(name.values().values()),
              a.keySet().stream()
                  .filter(b::containsKey)
                  .mapToDouble(seed -> a.get(seed) - b.get(seed))
                  .toArray());
        });
    differences.values().removeIf(some -> some.length == 0);
    if (differences.isEmpty()) {
      throw UserException.option(
          "compare",
          "no two finished runs differ only in that; reduce other axes with --where, --worst or --best");
    }
    return SeedTables.paired(
        Answer.names(answer.others(axis)), first + " - " + second, differences, answer.style());
  }

  private static Map<Long, Double> values(List<Answer.Line> group, String axis, String value) {
    return Answer.find(group, axis, value).map(Answer.Line::values).orElseGet(TreeMap::new);
  }

  static List<String> row(Collection<String> first, Stream<String> rest) {
    return Stream.concat(first.stream(), rest).toList();
  }
}
