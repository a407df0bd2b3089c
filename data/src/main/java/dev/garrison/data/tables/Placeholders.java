package dev.garrison.data.tables;

import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.Harm;
import dev.garrison.data.notes.TableNote;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Warns of a number like -999, or a date like 9999-12-31, that probably stands for a missing value.
 */
final class Placeholders {
  /** Among fewer different values, a negative one may be a code like the others. */
  private static final int MANY = 20;

  private static final int FEW = 3;
  private static final Pattern NINES = Pattern.compile("-?9{2,}");

  private Placeholders() {}

  /** Looks at the least and the greatest value of each column of numbers or dates. */
  static void check(Fields fields, Rows rows, Notes notes) {
    double[] values = new double[rows.size()];
    for (int k = 0; k < fields.all().size(); k++) {
      Field field = fields.all().get(k);
      if (field.kind().isQuantity()) {
        int column = k;
        Arrays.setAll(values, row -> rows.values().get(row)[column]);
        DoubleSummaryStatistics all =
            DoubleStream.of(values).filter(Double::isFinite).summaryStatistics();
        check(fields, field, rows, values, all.getMin(), notes);
        check(fields, field, rows, values, all.getMax(), notes);
      }
    }
  }

  /** Zero is never named, since it is the commonest real value of counts and amounts. */
  private static void check(
      Fields fields, Field field, Rows rows, double[] values, double extreme, Notes notes) {
    boolean date = field.kind() == Kind.DATE;
    if ((extreme == 0 && !date) || Double.isInfinite(extreme)) {
      return;
    }
    // A mapping may have converted the value, but missing-values is compared with the cell
    String cell = field.extremes().cell(extreme);
    Readings written = Numbers.read(cell);
    String listed =
        written.isValid() && written.unit().isEmpty() ? Notes.number(written.any()) : cell;
    DoubleSummaryStatistics others = new DoubleSummaryStatistics();
    Set<Double> different = new HashSet<>();
    int count = 0;
    for (double value : values) {
      if (value == extreme) {
        count++;
      } else if (Double.isFinite(value)) {
        others.accept(value);
        if (different.size() < MANY) {
          different.add(value);
        }
      }
    }
    double gap = Math.max(others.getMin() - extreme, extreme - others.getMax());
    boolean apart = different.size() > 1 && gap > others.getMax() - others.getMin();
    boolean loneNegative =
        !date && extreme <= -1 && others.getMin() >= 0 && different.size() == MANY;
    boolean recurs = different.size() > FEW && count >= Math.max(FEW, values.length / 100);
    boolean usual =
        date
            ? MissingValues.isPlaceholderDate(cell)
            : NINES.matcher(Long.toString((long) extreme)).matches()
                || NINES.matcher(listed).matches();
    if ((apart || loneNegative) && (recurs || usual)) {
      List<String> sources =
          IntStream.range(0, values.length)
              .filter(row -> values[row] == extreme)
              .mapToObj(rows::source)
              .distinct()
              .toList();
      notes.findings().addPlaceholder(field.name(), extreme);
      notes.add(
          TableNote.ofColumn(
              Harm.MISREAD,
              field.name(),
              "%s: %s fills %d of %d rows%s, and the others lie from %s to %s; if it stands for a missing value, say %s and missing:mean",
              field,
              Escape.excerpt(cell),
              count,
              values.length,
              sources.contains("") ? "" : ", from " + Notes.sources(sources),
              field.show(others.getMin()),
              field.show(others.getMax()),
              fields.missingValuesWith(listed)));
    }
  }
}
