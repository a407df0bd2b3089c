package dev.garrison.data.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the few numbers or dates, such as a height of 17250, that scale the rest of a column to
 * nothing.
 */
final class Outliers {
  /** An outlier lies this many times the others' range beyond them. */
  private static final int GAP = 8;

  private static final int LEAST_DIFFERENT = 10;
  private static final int ROWS_PER_OUTLIER = 200;
  private static final int ROWS_PER_LOSS = 10;

  private Outliers() {}

  /**
   * Warns of each column that has any, and leaves out the rows with an outlier in some columns,
   * unless a class needs them.
   */
  static Rows without(
      Fields fields, Rows rows, Predicate<Field> droppable, Set<Long> totals, Notes notes) {
    BitSet dropped = new BitSet();
    for (int k = 0; k < fields.all().size(); k++) {
      Field field = fields.all().get(k);
      Optional<Range<Double>> usual =
          field.kind().isQuantity() ? usual(rows.present(k)) : Optional.empty();
      if (usual.isEmpty()) {
        continue;
      }
      BitSet far = outside(usual.get(), rows, k);
      int first = far.nextSetBit(0);
      String finding =
          "%s: %s: %s is far from the other cells, which lie from %s to %s%s"
              .formatted(
                  Notes.place(rows.lines().get(first), rows.source(first)),
                  field,
                  field.show(rows.values().get(first)[k]),
                  field.show(usual.get().lowerEndpoint()),
                  field.show(usual.get().upperEndpoint()),
                  far.cardinality() > 1 ? " (" + far.cardinality() + " such cells)" : "");
      int column = k;

      // A placeholder or a total has its own warning, with a better remedy.
      boolean explained =
          far.stream()
              .allMatch(row ->
                  field.suspects().contains(rows.values().get(row)[column])
                      || totals.contains(rows.lines().get(row)));
      far.or(dropped);
      if (droppable.test(field) && canSpare(far, rows, fields)) {
        dropped = far;
        notes.warnOfColumn(
            field.name(),
            "%s; such rows are not trained on, so correct them, or keep them with %s",
            finding,
            field.argument(field.kind()));
      } else if (!explained) {
        notes.warnOfColumn(
            field.name(),
            "%s; one such cell can spoil a model or its score, so correct it if it is mistyped",
            finding);
      }
    }
    return dropped.isEmpty() ? rows : rows.only(HeldOut.exactly(rows.size(), dropped).kept());
  }

  private static BitSet outside(Range<Double> usual, Rows rows, int column) {
    BitSet far = new BitSet();
    for (int row = 0; row < rows.size(); row++) {
      double value = rows.values().get(row)[column];
      far.set(row, value < usual.lowerEndpoint() || value > usual.upperEndpoint());
    }
    return far;
  }

  /** Huge amounts may be just what marks a rare class. */
  private static boolean canSpare(BitSet far, Rows rows, Fields fields) {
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
