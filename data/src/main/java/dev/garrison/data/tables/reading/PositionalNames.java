package dev.garrison.data.tables.reading;

import com.google.common.collect.Comparators;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Recognizes the column names 0, 1, 2 and so on, which arrays have. An example of small whole
 * numbers looks like such a header, and would move the columns if it were taken for one.
 */
final class PositionalNames {
  private PositionalNames() {}

  /** Returns whether the names count from 0, in any order. One of them may be a label's name. */
  static boolean matches(Collection<String> names) {
    Set<String> distinct = Set.copyOf(names);
    return distinct.contains("0")
        && IntStream.range(0, names.size() - 1)
            .mapToObj(Integer::toString)
            .allMatch(distinct::contains);
  }

  /** Returns whether a row's numbers are all among the names, and ascend. */
  static boolean ascendIn(Row row, Collection<String> names) {
    List<String> numbers = row.cells().stream().filter(Layout::isValue).toList();
    return Set.copyOf(names).containsAll(numbers)
        && Comparators.isInStrictOrder(numbers, Comparator.comparingDouble(Numbers::plain));
  }
}
