package dev.garrison.results.records;

import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A digest of a vector that a device computes without copying it: the sums of its values' three
 * leading digits to the base 2<sup>22</sup>. Doubles add those exactly, so every space gets the
 * same sums in any order. It misses a permutation, changes below 2<sup>−55</sup>, and the values of
 * 2<sup>11</sup> or more, which it only counts. Thread-safe.
 */
final class DigitSums {
  private static final double LIMIT = 0x1p11;

  /**
   * Adding one of these to a double and subtracting it again rounds to a multiple of 2^−11, 2^−33
   * or 2^−55. They are no constants of the formula, which a compiler might cancel.
   */
  private static final double[] ROUNDERS = {0x1.8p41, 0x1.8p19, 0x1.8p-3};

  private static final Formula DIGITS = digits();

  private DigitSums() {}

  private static Formula digits() {
    Term value = Term.row(0).wide();
    Term inRange = value.abs().isBelow(Term.constant(LIMIT));
    List<Term> results = new ArrayList<>();
    results.add(inRange.choose(Term.constant(0), Term.constant(1)));
    Term rest = inRange.choose(value, Term.constant(0));
    for (int k = 0; k < ROUNDERS.length; k++) {
      Term digit = rest.plus(Term.number(k)).minus(Term.number(k));
      results.add(digit);
      rest = rest.minus(digit);
    }
    return Formula.of(results);
  }

  /** Returns the sums as text. */
  static String of(Row row) {
    return Arrays.toString(row.space().totals(DIGITS, ROUNDERS, row));
  }
}
