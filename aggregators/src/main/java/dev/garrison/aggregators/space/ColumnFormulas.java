package dev.garrison.aggregators.space;

import dev.garrison.aggregators.kernels.SortingNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Statistics of columns as formulas. They sort with a network of minima and maxima, which a device
 * compiles into one pass.
 */
public final class ColumnFormulas {
  private static final Term ZERO = Term.constant(0);
  private static final Term ONE = Term.constant(1);

  private record Key(ColumnStatistic statistic, int n, int f) {}

  private static final Map<Key, Formula> STATISTICS = new ConcurrentHashMap<>();
  private static final Map<List<Integer>, Formula> CLAMPS = new ConcurrentHashMap<>();

  private static final Map<Integer, Formula> MEANS = new ConcurrentHashMap<>();

  private ColumnFormulas() {}

  /** Returns the formula that clamps each of n finite rows between the ranks f and n − f − 1. */
  public static Formula clamp(int n, int f) {
    return CLAMPS.computeIfAbsent(
        List.of(n, f),
        _ -> {
          List<Term> rows = Term.rows(n);
          List<Term> sorted = sorted(rows);
          return Formula.of(
              rows.stream().map(row -> row.max(sorted.get(f)).min(sorted.get(n - f - 1))).toList());
        });
  }

  /** Returns the formula for the mean of the finite values of n rows, which is NaN without any. */
  public static Formula finiteMean(int n) {
    return MEANS.computeIfAbsent(
        n, _ -> Formula.of(sumFinite(Term.rows(n)).over(countFinite(Term.rows(n)))));
  }

  private static Term sumFinite(List<Term> rows) {
    return Term.sum(rows.stream().map(row -> row.isFinite().choose(row, ZERO).wide()).toList());
  }

  private static Term countFinite(List<Term> rows) {
    return Term.sum(rows.stream().map(row -> row.isFinite().choose(ONE.narrow(), ZERO)).toList());
  }

  static Formula of(ColumnStatistic statistic, int n, int f) {
    return STATISTICS.computeIfAbsent(new Key(statistic, n, f), ColumnFormulas::build);
  }

  private static Formula build(Key key) {
    List<Term> rows = Term.rows(key.n());
    Term count = countFinite(rows);
    if (key.statistic() == ColumnStatistic.MEAN) {
      return Formula.of(sumFinite(rows).over(count.max(ONE)));
    }
    // Values that are not finite come last, behind the ranks that count
    Term last = Term.constant(Double.POSITIVE_INFINITY);
    List<Term> sorted = sorted(rows.stream().map(row -> row.isFinite().choose(row, last)).toList());
    Term half = count.times(Term.constant(0.5));
    Term trimmed = count.minus(Term.constant(key.n() - key.f())).max(ZERO);
    Term centre =
        switch (key.statistic()) {
          case MEDIAN, NEAR_MEDIAN -> mean(sorted, half.minus(ONE), half.plus(Term.constant(0.5)));
          case NEAR_UPPER_MEDIAN ->
              mean(sorted, half.minus(Term.constant(0.5)), half.plus(Term.constant(0.5)));
          default -> mean(sorted, trimmed, count.minus(trimmed));
        };
    centre = ZERO.isBelow(count).choose(centre, ZERO);
    if (!key.statistic().isNearACentre()) {
      return Formula.of(centre);
    }
    return Formula.of(meanNear(centre, sorted, count, key.f()));
  }

  /** The n − f values nearest a centre are neighbours, so only their first rank is sought. */
  private static Term meanNear(Term centre, List<Term> sorted, Term count, int f) {
    int kept = sorted.size() - f;
    Term first = ZERO.narrow();
    for (int k = 0; k < f; k++) {
      Term isFarther = sorted.get(k + kept).minus(centre).isBelow(centre.minus(sorted.get(k)));
      first = first.plus(isFarther.choose(ONE.narrow(), ZERO));
    }
    return mean(sorted, first, first.plus(Term.constant(kept)).min(count));
  }

  /**
   * Returns the mean of the values whose rank k has from ≤ k &lt; to, or 0 if there is none. It
   * rounds as the heap does, since a centre decides which values are near. Scaling by a power of
   * two changes no digit, and keeps the sum finite.
   */
  private static Term mean(List<Term> sorted, Term from, Term to) {
    double scale = 2.0 * Integer.highestOneBit(sorted.size());
    List<Term> values = new ArrayList<>();
    List<Term> counts = new ArrayList<>();
    for (int k = 0; k < sorted.size(); k++) {
      Term rank = Term.constant(k);
      Term counted = rank.isBelow(from).choose(ZERO, rank.isBelow(to).choose(ONE.narrow(), ZERO));
      counts.add(counted);
      values.add(ZERO.isBelow(counted).choose(sorted.get(k).times(Term.constant(1 / scale)), ZERO));
    }
    Term mean = Term.sum(values).over(Term.sum(counts).max(ONE)).times(Term.constant(scale));
    return mean.min(Term.constant(Float.MAX_VALUE)).max(Term.constant(-Float.MAX_VALUE));
  }

  /** Returns values without NaN in increasing order. */
  public static List<Term> sorted(List<Term> values) {
    List<Term> wires = new ArrayList<>(values);
    int[] pairs = SortingNetwork.mergeSort(wires.size());
    for (int c = 0; c < pairs.length; c += 2) {
      Term low = wires.get(pairs[c]);
      Term high = wires.get(pairs[c + 1]);
      wires.set(pairs[c], low.min(high));
      wires.set(pairs[c + 1], low.max(high));
    }
    return wires;
  }
}
