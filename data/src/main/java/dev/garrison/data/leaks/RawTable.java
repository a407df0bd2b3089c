package dev.garrison.data.leaks;

import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.data.statistics.Dependence;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a model sees of a table, before scaling and in the file's order.
 *
 * @param rows NaN where a value is missing
 * @param lines each row's line in its file
 * @param inputs without those that are computed from others
 * @param label its values are never missing
 */
public record RawTable(
    List<double[]> rows, ImmutableLongArray lines, List<RawColumn> inputs, RawColumn label) {
  int size() {
    return rows.size();
  }

  /** The inputs, and then the label. */
  List<RawColumn> columns() {
    return Stream.concat(inputs.stream(), Stream.of(label)).toList();
  }

  double value(int row, RawColumn column) {
    return rows.get(row)[column.index()];
  }

  double[] values(RawColumn column, int[] some) {
    return IntStream.of(some).mapToDouble(row -> value(row, column)).toArray();
  }

  /** At most so many rows, which lie evenly among all. */
  int[] spread(int most) {
    int count = Math.min(size(), most);
    return IntStream.range(0, count).map(k -> (int) ((long) k * size() / count)).toArray();
  }

  /** Returns how much of a column's variation in some rows another column explains. */
  Dependence dependence(RawColumn column, int[] some) {
    return Dependence.of(values(column, some), column.isCategory());
  }
}
