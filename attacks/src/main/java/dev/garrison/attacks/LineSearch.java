package dev.garrison.attacks;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.DoublePredicate;
import java.util.function.DoubleUnaryOperator;

/** Searches of one variable that end after a number of evaluations. Stateless, any thread. */
public final class LineSearch {
  /**
   * Where a maximum is looked for first, on both sides. Rules that select rows let them through up
   * to about the honest rows' spread; others are moved farthest by a row that is far off.
   */
  private static final double[] KNOWN = {1.45, -1.45, 0.85, -0.85, 2.5, -2.5, 0.5, -0.5, 30, -30};

  /** Where nothing was tried yet, the next one is taken to be that many times farther out. */
  private static final double LEAP = 16;

  /** Tried arguments that are nearer each other than this have nothing between them. */
  private static final double CLOSE = 1.01;

  private LineSearch() {}

  /**
   * The best argument that was tried.
   *
   * @param x the argument
   * @param value of the function there
   */
  public record Best(double x, double value) {}

  /**
   * Looks for a maximum on both sides of 0: tries {@code first}, a few arguments on each side, then
   * ever nearer the best of them, outwards before inwards. The harm that a row does grows with its
   * distance until the defence no longer uses it, so the maximum is at an edge; there may be
   * several of them, since copies of a row are often left out one by one.
   *
   * @param function its argument in units of the spread of the honest rows; NaN counts as less than
   *     anything
   * @param first what the result is at least as good as
   * @param evaluations at least 1
   */
  public static Best maximize(DoubleUnaryOperator function, double first, int evaluations) {
    Search search = new Search(function, first);
    search.attempt(first);
    for (int i = 1; i < evaluations; i++) {
      search.attempt(i <= KNOWN.length ? KNOWN[i - 1] : search.next());
    }
    return search.best;
  }

  /**
   * The largest x ≥ 0 that was found to hold, 0 if none was: doubles {@code start} while it holds,
   * then halves the interval between what holds and what does not.
   *
   * @param start more than 0
   */
  static double largest(DoublePredicate holds, double start, int evaluations) {
    double low = 0;
    double high = Double.POSITIVE_INFINITY;
    double x = start;
    for (int i = 0; i < evaluations; i++) {
      if (holds.test(x)) {
        low = x;
      } else {
        high = x;
      }
      x = high == Double.POSITIVE_INFINITY ? 2 * low : low + (high - low) / 2;
    }
    return low;
  }

  /**
   * The largest t ≥ 0 with {@code length·t² − 2·dot·t ≤ room}; 0 when length is 0 or there is no
   * such finite number, as with non-finite rows.
   */
  static double largestRoot(double length, double dot, double room) {
    double inside = Math.max(0, room);
    double root = Math.sqrt(dot * dot + length * inside);
    // Of the two forms of the same root the one that does not cancel
    double t = dot < 0 ? inside / (root - dot) : (root + dot) / length;
    return length > 0 && Double.isFinite(t) ? t : 0;
  }

  private static final class Search {
    private final DoubleUnaryOperator function;
    private final NavigableSet<Double> tried = new TreeSet<>();
    private Best best;

    Search(DoubleUnaryOperator function, double first) {
      this.function = function;
      this.best = new Best(first, Double.NEGATIVE_INFINITY);
    }

    void attempt(double x) {
      tried.add(x);
      double value = function.applyAsDouble(x);
      if (value > best.value) {
        best = new Best(x, value);
      }
    }

    /** Between the best and the next one farther out, or nearer when there is no room there. */
    double next() {
      double side = Math.signum(best.x);
      Double greater = tried.higher(best.x);
      Double less = tried.lower(best.x);
      double outer = distance(side > 0 ? greater : less, side, LEAP);
      double inner = distance(side > 0 ? less : greater, side, 1 / LEAP);
      double here = Math.abs(best.x);
      return side * Math.sqrt(here * (outer > CLOSE * here ? outer : inner));
    }

    /** Of a neighbour from 0; where there is none on this side, so many times that of the best. */
    private double distance(Double neighbour, double side, double otherwise) {
      return neighbour == null || neighbour * side <= 0
          ? otherwise * Math.abs(best.x)
          : Math.abs(neighbour);
    }
  }
}
