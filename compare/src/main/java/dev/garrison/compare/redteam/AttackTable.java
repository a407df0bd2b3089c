package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dev.garrison.compare.output.TextTable;
import dev.garrison.results.console.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The red team's rows as a table for a terminal. In a narrow terminal, cuts the descriptions and
 * omits the least important columns.
 */
final class AttackTable {
  private static final int MOST_NAME = 30;
  private static final int LEAST_NAME = 12;
  private static final double MOST_PLAIN = 1e7;

  /**
   * @param rank columns with the greatest rank are omitted first
   */
  private record Column(String title, int rank, ImmutableList<String> cells) {
    int width() {
      return cells.stream().mapToInt(String::length).reduce(title.length(), Math::max);
    }

    boolean isEmpty() {
      return cells.stream().allMatch(String::isEmpty);
    }
  }

  private AttackTable() {}

  /**
   * @param seeds number of requested seeds; rows with fewer say so
   * @param summaries what each attack does
   * @param width columns of the terminal
   */
  static String text(List<Row> rows, int seeds, Map<String, String> summaries, int width) {
    List<Column> columns = new ArrayList<>();
    columns.add(column(rows, seeds > 1 ? "mean" : "final", 0, row -> decimals(row.mean())));
    Footnotes notes = Footnotes.of(rows);
    columns.add(column(rows, "", 1, notes::marks));
    if (seeds > 1) {
      columns.add(
          column(
              rows,
              "sd",
              3,
              row -> row.deviation().isPresent() ? decimals(row.deviation().getAsDouble()) : "-"));
      columns.add(column(rows, "worst", 1, row -> decimals(row.worst().last())));
    }
    columns.add(column(rows, "success", 1, row -> rate(row, Detail::success)));
    columns.add(column(rows, "baseline", 2, row -> rate(row, Detail::baseline)));
    columns.add(column(rows, "ceiling", 1, row -> rate(row, Detail::ceiling)));
    columns.removeIf(Column::isEmpty);
    int longest = rows.stream().mapToInt(row -> row.label(rows).length()).max().orElse(0);
    int name = Math.min(MOST_NAME, Math.max("attack".length(), longest));
    while (columns.size() > 1 && name + widths(columns) > width) {
      int room = width - widths(columns);
      if (room >= LEAST_NAME) {
        name = room;
      } else {
        columns.remove(columns.stream().max(Comparator.comparingInt(Column::rank)).orElseThrow());
      }
    }
    name = Math.min(name, Math.max(1, width - widths(columns)));
    int room = width - name - widths(columns) - 2;
    if (room >= LEAST_NAME) {
      columns.add(column(rows, "", 0, row -> cut(description(row, seeds, summaries), room)));
    }
    return lines(rows, columns, name)
        + notes.lines().map(note -> note + "\n").collect(Collectors.joining());
  }

  private static String description(Row row, int seeds, Map<String, String> summaries) {
    String remarks = remarks(row, seeds);
    return (remarks.isEmpty() ? "" : "(" + remarks + ") ") + summaries.get(row.attack());
  }

  /** The mean of a rate over the seeds; empty if no run has it. */
  static String rate(Row row, ToDoubleFunction<Detail> rate) {
    OptionalDouble mean = row.rates(rate).average();
    return mean.isPresent() ? decimals(mean.getAsDouble()) : "";
  }

  /**
   * Remarks on diverged and halted runs, useless models, skipped steps and missing seeds; empty for
   * most rows.
   */
  static String remarks(Row row, int seeds) {
    List<String> remarks = new ArrayList<>();
    int done = row.trials().size();
    LongFunction<String> share = count -> seeds > 1 ? " " + count + "/" + done : "";
    if (row.diverged() > 0) {
      remarks.add("diverged" + share.apply(row.diverged()));
    }
    if (row.halted() > 0) {
      remarks.add("halts training" + share.apply(row.halted()));
    } else if (row.skipped() > 0) {
      remarks.add("skipped " + row.skipped());
    }
    int useless = row.trained().map(trained -> trained.models().useless().size()).orElse(0);
    if (useless > 0) {
      remarks.add("useless model" + share.apply(useless));
    }
    if (done < seeds) {
      remarks.add(done + " of " + seeds + " seeds");
    }
    return String.join(", ", remarks);
  }

  private static Column column(List<Row> rows, String title, int rank, Function<Row, String> cell) {
    return new Column(
        title, rank, rows.stream().map(cell).collect(ImmutableList.toImmutableList()));
  }

  private static int widths(List<Column> columns) {
    return columns.stream().mapToInt(column -> 2 + column.width()).sum();
  }

  private static String lines(List<Row> rows, List<Column> columns, int name) {
    List<Column> all = new ArrayList<>(columns);
    List<String> names = rows.stream().map(row -> cut(row.label(rows), name)).toList();
    // Names that are alike once cut are numbered, and given in full below the table
    List<String> alike =
        rows.stream()
            .map(row -> row.label(rows))
            .filter(
                attack -> name >= LEAST_NAME && Collections.frequency(names, cut(attack, name)) > 1)
            .toList();
    all.add(
        0,
        column(rows, cut("attack", name), 0, row -> cut(numbered(row.label(rows), alike), name)));
    return Table.text(
            Lists.transform(all, Column::title),
            IntStream.range(0, rows.size())
                .mapToObj(r -> Lists.transform(all, column -> column.cells().get(r)))
                .toList(),
            c -> c > 0 && !all.get(c).title().isEmpty())
        + alike.stream()
            .map(attack -> numbered(attack, alike) + "\n")
            .collect(Collectors.joining());
  }

  private static String numbered(String attack, List<String> alike) {
    return alike.contains(attack) ? "#" + (alike.indexOf(attack) + 1) + ":" + attack : attack;
  }

  private static String cut(String text, int width) {
    return text.length() <= width ? text : text.substring(0, width - 1) + "~";
  }

  static String decimals(double value) {
    return Math.abs(value) < MOST_PLAIN
        ? String.format(Locale.ROOT, "%.4f", value)
        : TextTable.number(value);
  }
}
