package dev.garrison.data.tables;

import com.google.common.base.Suppliers;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.text.Escape;
import dev.garrison.data.leaks.Dependence;
import dev.garrison.data.leaks.TestSplit;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.experiments.schema.Treatment;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Looks for the keys of persons or devices among a table's first rows. One thread. */
final class KeySearch {
  private static final int MOST_COLUMNS = 30;
  private static final int MOST_ROWS = 100_000;

  private final TableFile file;
  private final int label;
  private final List<KeyColumn> columns;
  private final ImmutableDoubleArray.Builder labels = ImmutableDoubleArray.builder();
  private int rows;

  /** Considers the columns at some positions. */
  KeySearch(TableFile file, int label, IntStream positions) {
    this.file = file;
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
  static KeySearch beside(
      TableFile file, Fields fields, boolean searches, Optional<SourceColumn> source) {
    BitSet unused = new BitSet();
    unused.set(0, searches ? file.names().size() : 0);
    fields.all().forEach(field -> unused.clear(field.position()));
    source.ifPresent(column -> unused.clear(column.position()));
    return new KeySearch(
        file, fields.label().position(), unused.stream().filter(k -> !file.isNested(k)));
  }

  void add(Row row) {
    if (rows < MOST_ROWS && !columns.isEmpty()) {
      rows++;
      Readings number = Numbers.read(row.cell(label));
      labels.add(number.isValid() ? number.any() : row.cell(label).hashCode());
      columns.forEach(column -> column.add(row));
    }
  }

  /** The likeliest first, and of equally likely ones that with the largest groups. */
  List<KeyColumn> keys(boolean classes) {
    Supplier<Dependence> dependence =
        Suppliers.memoize(() -> new Dependence(rows, labels.build()::get, classes, rows));
    return columns.stream()
        .filter(column -> column.isKey(dependence))
        .sorted(Comparator.comparing(KeyColumn::name).thenComparingInt(KeyColumn::groups))
        .toList();
  }

  /**
   * Records the keys that repeat, and warns that a split which ignores the first flatters the
   * model.
   */
  void tell(List<KeyColumn> found, TableOptions options) {
    String replaced =
        TestSplit.inPlaceOfGroups(
            options.split().map(Treatment.Method::argument), options.splitBy());
    tell(
        found,
        name -> "keep their rows together with " + ReaderArgument.of("split-by", name) + replaced);
  }

  /** The same for shards, which are not split. */
  void tellOfShards(List<KeyColumn> found) {
    tell(found, _ -> "test on a file that has other values of it than the training rows");
  }

  private void tell(List<KeyColumn> found, UnaryOperator<String> remedy) {
    List<KeyColumn> keys = found.stream().filter(KeyColumn::repeats).toList();
    for (KeyColumn key : keys) {
      String name = file.names().get(key.position());
      file.notes().findings().addKey(new TableFindings.Key(name, key.groups()));
    }
    if (!keys.isEmpty()) {
      warn(keys.get(0), remedy);
    }
  }

  private void warn(KeyColumn key, UnaryOperator<String> remedy) {
    String name = file.names().get(key.position());
    file.notes()
        .doubt(
            "column %s looks like the key of a person or device (%d values in %d rows), and the scores are too good if one is among both training and test rows; %s%s"
                .formatted(
                    Escape.excerpt(name),
                    key.groups(),
                    key.rows(),
                    key.name() == KeyName.NONE
                        ? "if it holds ordinary codes, say %s, and if it is a key, "
                            .formatted(ReaderArgument.of("category", name))
                        : "",
                    remedy.apply(name)));
  }
}
