package dev.garrison.spark;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.function.Function;

/**
 * The rows that have a word like "total", and whose numbers add up to those of the other rows.
 * Their order has no part in it, since Spark's rows have none.
 *
 * @param others passes the other {@link ShardRow}s
 */
record TotalRows(long count, Function<byte[], Boolean> others) {
  private static final int MAX_COLUMNS = 12;
  private static final int MAX_WORD_LENGTH = 60;

  /** Takes one pass over a table that has strings. */
  static Optional<TotalRows> in(
      JavaRDD<byte[]> all, long rows, Columns columns, Installation programs) {
    if (columns.strings().isEmpty()) {
      return Optional.empty();
    }
    int[] numbers =
        IntStream.concat(IntStream.of(columns.label()), IntStream.range(0, columns.names().size()))
            .distinct()
            .filter(k -> !columns.strings().contains(k))
            .limit(MAX_COLUMNS)
            .toArray();
    // The other rows' sums and count, and then the named rows'
    int width = numbers.length + 1;
    double[] sums =
        all.mapPartitions(
                part -> {
                  Predicate<String> words = programs.library().totalWords();
                  double[] own = new double[2 * width];
                  while (part.hasNext()) {
                    List<?> cells = columns.cells(part.next());
                    int at = isNamed(cells, columns, words) ? width : 0;
                    for (int k = 0; k < numbers.length; k++) {
                      own[at + k] += number(cells.get(numbers[k]));
                    }
                    own[at + numbers.length]++;
                  }
                  return List.of(own).iterator();
                })
            .reduce((first, second) ->
                IntStream.range(0, first.length).mapToDouble(k -> first[k] + second[k]).toArray());
    long count = (long) sums[2 * width - 1];
    Library library = programs.library();
    if (IntStream.range(0, numbers.length)
        .noneMatch(k -> library.addUp(sums[width + k], sums[k], count, rows))) {
      return Optional.empty();
    }
    return Optional.of(
        new TotalRows(
            count, row -> !isNamed(columns.cells(row), columns, programs.library().totalWords())));
  }

  private static boolean isNamed(List<?> cells, Columns columns, Predicate<String> words) {
    return columns.strings().stream()
        .filter(k -> k != columns.label())
        .map(k -> Cells.text(cells.get(k)))
        .anyMatch(cell -> cell.length() <= MAX_WORD_LENGTH && words.test(cell));
  }

  /** Returns 0 for what is no number. Rows that are written as text hold their numbers as text. */
  private static double number(Object cell) {
    if (cell instanceof Number number) {
      return Double.isFinite(number.doubleValue()) ? number.doubleValue() : 0;
    }
    return cell instanceof String text && text.matches("-?\\d+(\\.\\d+)?(E-?\\d+)?")
        ? Double.parseDouble(text)
        : 0;
  }
}
