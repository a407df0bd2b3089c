package dev.garrison.data.tables;

import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.experiments.RowSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The examples of a table.
 *
 * @param values each row's raw values, NaN where one is missing, with the label last
 * @param lines each row's line in its file
 * @param keys each row's split key; empty if the split is random
 * @param times each row's time; empty unless the latest rows are held out
 * @param sources who supplied each row, if a column says so
 * @param sparse each row's cells in the text columns; may be empty if there are none
 */
record Rows(
    List<double[]> values,
    ImmutableLongArray lines,
    ImmutableLongArray keys,
    ImmutableDoubleArray times,
    Optional<RowSources> sources,
    List<List<SparseCell>> sparse) {
  Rows(
      List<double[]> values,
      ImmutableLongArray lines,
      ImmutableLongArray keys,
      List<List<SparseCell>> sparse) {
    this(values, lines, keys, ImmutableDoubleArray.of(), Optional.empty(), sparse);
  }

  /** Returns the same rows with other contents. */
  Rows with(List<double[]> newValues, List<List<SparseCell>> cells) {
    return new Rows(newValues, lines, keys, times, sources, cells);
  }

  List<SparseCell> sparseCells(int row) {
    return sparse.isEmpty() ? List.of() : sparse.get(row);
  }

  /** Returns the same rows with what a split goes by. */
  Rows splitBy(ImmutableLongArray newKeys, ImmutableDoubleArray newTimes) {
    return new Rows(values, lines, newKeys, newTimes, sources, sparse);
  }

  /** Returns a row's source, or an empty string if no column names it. */
  String source(int row) {
    return sources.map(all -> all.names().get(all.sourceOf(row))).orElse("");
  }

  int size() {
    return values.size();
  }

  /** The values of a column that are not missing. */
  double[] present(int column) {
    return Fields.present(values, column);
  }

  /** Some of the rows, which share their values with these. */
  Rows only(int[] indices) {
    return new Rows(
        IntStream.of(indices)
            .mapToObj(values::get)
            .collect(Collectors.toCollection(ArrayList::new)),
        ImmutableLongArray.copyOf(IntStream.of(indices).mapToLong(lines::get)),
        keys.isEmpty()
            ? keys
            : ImmutableLongArray.copyOf(IntStream.of(indices).mapToLong(keys::get)),
        times.isEmpty()
            ? times
            : ImmutableDoubleArray.copyOf(IntStream.of(indices).mapToDouble(times::get)),
        sources.map(all -> all.only(indices)),
        sparse.isEmpty() ? sparse : IntStream.of(indices).mapToObj(sparse::get).toList());
  }
}
