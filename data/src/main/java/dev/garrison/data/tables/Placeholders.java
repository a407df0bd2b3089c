package dev.garrison.data.tables;

import com.google.common.collect.ImmutableSet;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Readings;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Finds a number like -999, or a date like 9999-12-31, that stands for a missing value. */
final class Placeholders {
  /** Among fewer different values, a negative one may be a code like the others. */
  private static final int MANY = 20;

  private static final int FEW = 3;
  private static final Pattern NINES = Pattern.compile("-?9{2,}");

  /** Conventional codes that count only if they recur, since they are common as real values too. */
  private static final ImmutableSet<String> SHORT_CODES = ImmutableSet.of("-1", "-9");

  /** The same among dates: the zeros of Unix and of spreadsheets, in days since 1970. */
  private static final ImmutableSet<Double> EPOCHS =
      ImmutableSet.of(0.0, (double) LocalDate.of(1900, 1, 1).toEpochDay());

  /**
   * A placeholder in one column.
   *
   * @param sources of its rows
   * @param listed as {@code missing-values} would list it
   * @param evidence a clause that names the column, the cell and the other cells' range
   * @param isCode whether it is conventional, like -999, so that it is no real value
   */
  record Found(
      Field field,
      double value,
      List<String> sources,
      String listed,
      String evidence,
      boolean isCode) {
    void warn(Fields fields, Notes notes) {
      field.suspects().add(value);
      notes.warnOfColumn(
          field.name(),
          "%s; if it stands for a missing value, say %s and missing:mean",
          evidence,
          fields.missingValuesWith(listed));
    }
  }

  private Placeholders() {}

  /**
   * Looks at the least and the greatest value of each column of numbers or dates.
   *
   * @param pastSuspects whether to pass over those that were found before, and stay
   * @param anyValue whether a value that is not conventional counts if it recurs, as in stored runs
   */
  static List<Found> find(Fields fields, Rows rows, boolean pastSuspects, boolean anyValue) {
    List<Found> found = new ArrayList<>();
    double[] values = new double[rows.size()];
    for (int k = 0; k < fields.all().size(); k++) {
      Field field = fields.all().get(k);
      if (field.kind().isQuantity()) {
        int column = k;
        Arrays.setAll(values, row -> rows.values().get(row)[column]);
        if (pastSuspects && !field.suspects().isEmpty()) {
          Arrays.setAll(
              values, row -> field.suspects().contains(values[row]) ? Double.NaN : values[row]);
        }
        DoubleSummaryStatistics all =
            DoubleStream.of(values).filter(Double::isFinite).summaryStatistics();
        judge(field, rows, values, all.getMin(), anyValue).ifPresent(found::add);
        judge(field, rows, values, all.getMax(), anyValue).ifPresent(found::add);
      }
    }
    return found;
  }

  /** Zero is never named, since it is the commonest real value of counts and amounts. */
  private static Optional<Found> judge(
      Field field, Rows rows, double[] values, double extreme, boolean anyValue) {
    boolean date = field.kind() == Kind.DATE;
    if ((extreme == 0 && !date) || Double.isInfinite(extreme)) {
      return Optional.empty();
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
    boolean mayBeCode =
        date ? EPOCHS.contains(extreme) : SHORT_CODES.contains(listed) && others.getMin() >= 0;
    boolean recurs =
        (anyValue || mayBeCode)
            && different.size() > FEW
            && count >= Math.max(FEW, values.length / 100);
    boolean usual =
        date
            ? MissingValues.isPlaceholderDate(cell)
            : NINES.matcher(Long.toString((long) extreme)).matches()
                || NINES.matcher(listed).matches();
    if (!(apart || loneNegative) || !(recurs || usual)) {
      return Optional.empty();
    }
    List<String> sources =
        IntStream.range(0, values.length)
            .filter(row -> values[row] == extreme)
            .mapToObj(rows::source)
            .distinct()
            .toList();
    String evidence =
        "%s: %s fills %d of %d rows%s, and the others lie from %s to %s"
            .formatted(
                field,
                Escape.excerpt(cell),
                count,
                values.length,
                sources.contains("") ? "" : ", from " + Notes.sources(sources),
                field.show(others.getMin()),
                field.show(others.getMax()));
    boolean isCode = usual && (date || extreme < 0 || listed.startsWith("-"));
    return Optional.of(new Found(field, extreme, sources, listed, evidence, isCode));
  }
}
