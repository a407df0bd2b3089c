package dev.garrison.data.tables.reading;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Judges whether a first row with numbers or dates holds names, such as years or wavelengths. */
final class NumericHeader {
  /** Rows that it takes to see that the first is unlike the others. */
  private static final int ENOUGH = 20;

  private static final int FIRST_YEAR = 1800;
  private static final int LAST_YEAR = 2200;

  /** What the row is taken for. */
  enum Verdict {
    EXAMPLE,
    DOUBTFUL,
    NAMES
  }

  private NumericHeader() {}

  /** Compares a row's cells in the used columns with those below it. */
  static Verdict judge(Row first, List<Row> below, List<Integer> used) {
    List<String> cells = used.stream().map(first::cell).toList();
    if (below.size() < 2 || Set.copyOf(cells).size() < cells.size()) {
      return Verdict.EXAMPLE;
    }
    int odd = 0;
    for (int k : used) {
      String cell = first.cell(k);
      List<String> column =
          below.stream()
              .map(row -> row.cell(k))
              .filter(other -> !MissingValues.amongNumbers(other))
              .toList();
      if (!Layout.isValue(cell) && column.contains(cell)) {
        return Verdict.EXAMPLE;
      }
      odd += !column.isEmpty() && !MissingValues.amongNumbers(cell) && isOdd(cell, column) ? 1 : 0;
    }
    double[] numbers = numbers(cells);
    boolean years =
        numbers.length > 1
            && DoubleStream.of(numbers)
                .allMatch(value ->
                    value >= FIRST_YEAR && value <= LAST_YEAR && value == Math.rint(value));
    boolean series =
        (years || numbers.length > 2)
            && isSeries(numbers)
            && below.stream().limit(ENOUGH).filter(row -> isSeries(numbers(row.cells()))).count()
                <= 2;
    if (2 * odd > cells.size() || (series && (odd > 0 || years))) {
      return below.size() >= ENOUGH ? Verdict.NAMES : Verdict.DOUBTFUL;
    }
    return series || (odd > 0 && below.size() >= ENOUGH) ? Verdict.DOUBTFUL : Verdict.EXAMPLE;
  }

  /**
   * Whether a cell is no number among numbers, far from them, or the only word that occurs once.
   */
  private static boolean isOdd(String cell, List<String> column) {
    DoubleSummaryStatistics seen = DoubleStream.of(numbers(column)).summaryStatistics();
    if (seen.getCount() == column.size()) {
      double value = Numbers.read(cell).any();
      double range = seen.getMax() - seen.getMin();
      return Double.isNaN(value) || value < seen.getMin() - range || value > seen.getMax() + range;
    }
    Multiset<String> counts = HashMultiset.create(column);
    return !counts.contains(cell)
        && counts.entrySet().stream().allMatch(word -> word.getCount() > 1);
  }

  /** Whether numbers rise or fall in equal steps; two of them, by 1. */
  private static boolean isSeries(double[] numbers) {
    if (numbers.length < 2) {
      return false;
    }
    double step = numbers[1] - numbers[0];
    return numbers.length == 2
        ? Math.abs(step) == 1
        : IntStream.range(2, numbers.length)
            .allMatch(k -> Math.abs(numbers[k] - numbers[k - 1] - step) < 1e-6 * Math.abs(step));
  }

  private static double[] numbers(List<String> cells) {
    return cells.stream()
        .map(Numbers::read)
        .filter(Readings::isValid)
        .mapToDouble(Readings::any)
        .toArray();
  }
}
