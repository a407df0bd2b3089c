package dev.garrison.aggregators.space;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The formulas behind a device's norms and sums. They compute in double, which nothing overflows.
 */
final class RowFormulas {
  static final Formula PRODUCT = Formula.of(Term.row(0).wide().times(Term.row(1)));
  static final Formula SCALED = Formula.of(Term.row(0).wide().times(Term.number(0)));
  static final Formula ADDED = Formula.of(Term.row(1).plus(Term.row(0).times(Term.number(0))));

  /** For n rows, the square of each. */
  static final IntFunction<Formula> SQUARES =
      byCount(n -> Term.rows(n).stream().map(row -> row.wide().squared()).toList());

  /** For n rows and then a centre, the square of each difference. */
  static final IntFunction<Formula> SQUARED_DIFFERENCES =
      byCount(
          n -> Term.rows(n).stream().map(row -> row.wide().minus(Term.row(n)).squared()).toList());

  /** For n rows and as many numbers, the weighted sum. */
  static final IntFunction<Formula> SUM =
      byCount(
          n -> List.of(Term.sum(IntStream.range(0, n).mapToObj(RowFormulas::weighted).toList())));

  private RowFormulas() {}

  /** A row of weight 0 is left out here, so that a changing choice of rows is still one formula. */
  private static Term weighted(int i) {
    Term zero = Term.constant(0);
    Term weight = Term.number(i);
    return zero.isBelow(weight.abs()).choose(Term.row(i).wide().times(weight), zero);
  }

  private static IntFunction<Formula> byCount(IntFunction<List<Term>> results) {
    Map<Integer, Formula> built = new ConcurrentHashMap<>();
    return count -> built.computeIfAbsent(count, n -> Formula.of(results.apply(n)));
  }
}
