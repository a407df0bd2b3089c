package dev.garrison.data.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Finds the few numbers or dates, such as a height of 17250, that scale the rest of a column to
 * nothing.
 *
 * @param values the different ones, ascending
 * @param evidence a clause that names the first, and the other cells' range
 */
record Outliers(Field field, BitSet rows, List<Double> values, String evidence) {
  /** An outlier lies this many times the others' range beyond them. */
  private static final int GAP = 8;

  private static final int LEAST_DIFFERENT = 10;
  private static final int ROWS_PER_OUTLIER = 200;
  private static final int ROWS_PER_LOSS = 10;

  /** Returns those of each column that has any. */
  static List<Outliers> find(Fields fields, Rows rows) {
    List<Outliers> all = new ArrayList<>();
    for (int k = 0; k < fields.all().size(); k++) {
      Field field = fields.all().get(k);
      int column = k;
      if (field.kind().isQuantity()) {
        usual(rows.present(k)).ifPresent(usual -> all.add(of(field, rows, column, usual)));
      }
    }
    return all;
  }

  private static Outliers of(Field field, Rows rows, int column, Range<Double> usual) {
    BitSet far = new BitSet();
    Set<Double> values = new TreeSet<>();
    for (int row = 0; row < rows.size(); row++) {
      double value = rows.values().get(row)[column];
      if (value < usual.lowerEndpoint() || value > usual.upperEndpoint()) {
        far.set(row);
        values.add(value);
      }
    }
    int first = far.nextSetBit(0);
    String evidence =
        "%s: %s: %s is far from the other cells, which lie from %s to %s%s"
            .formatted(
                Notes.place(rows.lines().get(first), rows.source(first)),
                field,
                field.show(rows.values().get(first)[column]),
                field.show(usual.lowerEndpoint()),
                field.show(usual.upperEndpoint()),
                far.cardinality() > 1 ? " (" + far.cardinality() + " such cells)" : "");
    return new Outliers(field, far, List.copyOf(values), evidence);
  }

  /** Huge amounts may be just what marks a rare class. */
  static boolean canSpare(BitSet far, Rows rows, Fields fields) {
    IntFunction<Double> label =
        row ->
            fields.label().kind() == Kind.CATEGORY
                ? rows.values().get(row)[fields.inputs().size()]
                : 0.0;
    Multiset<Double> all =
        HashMultiset.create(IntStream.range(0, rows.size()).mapToObj(label).toList());
    Multiset<Double> lost = HashMultiset.create(far.stream().mapToObj(label).toList());
    return lost.stream().allMatch(one -> ROWS_PER_LOSS * lost.count(one) <= all.count(one));
  }

  /** The range of all values but the outliers; empty if there are none. Sorts the values. */
  private static Optional<Range<Double>> usual(double[] values) {
    Arrays.sort(values);
    int low = 2 + values.length / ROWS_PER_OUTLIER;
    int high = values.length - 1 - low;
    if (IntStream.range(low, high).filter(k -> values[k] < values[k + 1]).count() < LEAST_DIFFERENT
        || !Double.isFinite(values[0] + values[values.length - 1])) {
      return Optional.empty();
    }
    while (high < values.length - 1
        && values[high + 1] - values[high] <= GAP * (values[high] - values[low])) {
      high++;
    }
    while (low > 0 && values[low] - values[low - 1] <= GAP * (values[high] - values[low])) {
      low--;
    }
    return high - low + 1 == values.length
        ? Optional.empty()
        : Optional.of(Range.closed(values[low], values[high]));
  }
}
