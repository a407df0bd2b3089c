package dev.garrison.data.leaks;

import com.google.common.base.Suppliers;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.experiments.RowSources;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the series in a file that is sorted by categories, such as all rows of one shop and then
 * those of the next. Such a file's last rows are not its latest, but those of the last shops.
 *
 * <p>A category may also be a period, like a season. The two differ at the boundaries between their
 * values: the numbers of one series go on there, and those of stacked series start anew.
 */
public final class StackedSeries {
  /** A column by which the file may be sorted, and the rows in which its value changes. */
  private record Grouping(String name, IntToDoubleFunction values, BitSet changes) {}

  private final int size;
  private final List<String> names = new ArrayList<>();

  /** The first row of each series. */
  private final BitSet starts = new BitSet();

  private StackedSeries(int size) {
    this.size = size;
    starts.set(0);
  }

  /** Finds the series by the table's categories and sources. A plain file is a single one. */
  public static StackedSeries in(RawTable table, Optional<RowSources> sources) {
    StackedSeries found = new StackedSeries(table.size());
    List<Grouping> groupings = new ArrayList<>();
    if (sources.isPresent()) {
      groupings.add(found.grouping("the source", sources.get()::sourceOf));
    }
    for (RawColumn input : table.inputs()) {
      if (input.isCategory()) {
        groupings.add(found.grouping(input.field().toString(), row -> table.value(row, input)));
      }
    }
    // A region comes before its shops
    groupings.sort(Comparator.comparingInt(grouping -> grouping.changes().cardinality()));
    Supplier<List<double[]>> ranks = Suppliers.memoize(() -> ranksOfNumbers(table));
    for (Grouping grouping : groupings) {
      BitSet boundaries = (BitSet) grouping.changes().clone();
      boundaries.andNot(found.starts);
      if (found.canDivide(grouping, boundaries) && found.breakAt(boundaries, ranks.get())) {
        found.starts.or(boundaries);
        found.names.add(grouping.name());
      }
    }
    return found;
  }

  /** Returns what the file is sorted by, as in "column shop"; empty for a single series. */
  public List<String> names() {
    return List.copyOf(names);
  }

  /** Returns the share of its series that lies before each row. */
  public ImmutableDoubleArray progress() {
    ImmutableDoubleArray.Builder shares = ImmutableDoubleArray.builder(size);
    int start = 0;
    while (start < size) {
      int next = starts.nextSetBit(start + 1);
      int length = (next < 0 ? size : next) - start;
      for (int k = 0; k < length; k++) {
        shares.add((double) k / length);
      }
      start += length;
    }
    return shares.build();
  }

  /** Returns the first row of a row's series. */
  int startOf(int row) {
    return starts.previousSetBit(row);
  }

  private Grouping grouping(String name, IntToDoubleFunction values) {
    BitSet changes = new BitSet();
    for (int row = 1; row < size; row++) {
      changes.set(
          row, Double.compare(values.applyAsDouble(row), values.applyAsDouble(row - 1)) != 0);
    }
    return new Grouping(name, values, changes);
  }

  private static List<double[]> ranksOfNumbers(RawTable table) {
    int[] rows = IntStream.range(0, table.size()).toArray();
    return table.columns().reversed().stream()
        .filter(RawColumn::isNumber)
        .limit(SerialCorrelation.MOST_COLUMNS)
        .map(column -> Series.ranks(table.values(column, rows)))
        .toList();
  }

  /** Returns whether the series stay long enough, and no value returns within one of them. */
  private boolean canDivide(Grouping grouping, BitSet boundaries) {
    long count = (long) starts.cardinality() + boundaries.cardinality();
    if (boundaries.isEmpty() || SerialCorrelation.ROWS_PER_ENTITY * count > size) {
      return false;
    }
    Set<Double> seen = new HashSet<>();
    for (int row = 0; row < size; row++) {
      if (starts.get(row)) {
        seen.clear();
      }
      boolean begins = starts.get(row) || boundaries.get(row);
      if (begins && !seen.add(grouping.values().applyAsDouble(row))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether most of the columns in which neighbours are alike start anew at these rows. */
  private boolean breakAt(BitSet boundaries, List<double[]> columns) {
    int[] across = boundaries.stream().toArray();
    int[] within =
        IntStream.range(1, size).filter(row -> !starts.get(row) && !boundaries.get(row)).toArray();
    int lead = 0;
    for (double[] ranks : columns) {
      double neighbours = Series.variogram(ranks, 1, within);
      double strangers = Series.variance(ranks);
      if (neighbours < SerialCorrelation.ALIKE * strangers) {
        // The geometric mean is as many times the one as it is a fraction of the other
        boolean breaks = Series.variogram(ranks, 1, across) > Math.sqrt(neighbours * strangers);
        lead += breaks ? 1 : -1;
      }
    }
    return lead > 0;
  }
}
