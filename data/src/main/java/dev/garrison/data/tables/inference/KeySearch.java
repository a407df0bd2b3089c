package dev.garrison.data.tables.inference;

import com.google.common.base.Suppliers;
import com.google.common.collect.Ordering;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.data.statistics.Dependence;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Readings;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.SourceColumn;
import dev.garrison.data.tables.reading.TableFile;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Looks for the keys of persons or devices among a table's first rows. One thread. */
public final class KeySearch {
  private static final int MOST_COLUMNS = 30;
  private static final int MOST_ROWS = 100_000;

  /** The share of the classes' variation that the places of the rows give away in a sorted file. */
  private static final double SORTED = 0.5;

  private final int label;
  private final List<KeyColumn> columns;
  private final ImmutableDoubleArray.Builder labels = ImmutableDoubleArray.builder();
  private int rows;

  /** Considers the columns at some positions. */
  KeySearch(TableFile file, int label, IntStream positions) {

    this.label = label;
    columns =
        positions
            .filter(k -> k != label)
            .boxed()
            .flatMap(k -> KeyColumn.of(file, k).stream())
            .sorted(Comparator.comparing(KeyColumn::name))
            .limit(MOST_COLUMNS)
            .toList();
  }

  /** Considers the columns that a schema does not use, or none. */
  public static KeySearch beside(
      TableFile file, Fields fields, boolean searches, Optional<SourceColumn> source) {
    BitSet unused = new BitSet();
    unused.set(0, searches ? file.names().size() : 0);
    fields.all().forEach(field -> unused.clear(field.position()));
    source.ifPresent(column -> unused.clear(column.position()));
    return new KeySearch(
        file, fields.label().position(), unused.stream().filter(k -> !file.isNested(k)));
  }

  public void add(Row row) {
    if (rows < MOST_ROWS) {
      rows++;
      Readings number = Numbers.read(row.cell(label));
      labels.add(number.isValid() ? number.any() : row.cell(label).hashCode());
      columns.forEach(column -> column.add(row));
    }
  }

  /** The likeliest first, and of equally likely ones that with the largest groups. */
  public List<KeyColumn> keys(boolean classes) {
    Supplier<Dependence> dependence =
        Suppliers.memoize(() -> Dependence.of(labels.build().toArray(), classes));
    return columns.stream()
        .filter(column -> column.isKey(dependence))
        .sorted(Comparator.comparing(KeyColumn::name).thenComparingInt(KeyColumn::groups))
        .toList();
  }

  /** Returns whether the file is sorted by its label. A real one that only has a trend is not. */
  boolean isSortedByLabel(boolean classes) {
    ImmutableDoubleArray all = labels.build();
    if (classes) {
      // A longer file may begin with one class only
      return all.stream().distinct().count() == 1
          || Dependence.of(all.toArray(), true).onNumbers(row -> row) >= SORTED;
    }
    return Ordering.natural().isOrdered(all.asList())
        || Ordering.natural().reverse().isOrdered(all.asList());
  }
}
