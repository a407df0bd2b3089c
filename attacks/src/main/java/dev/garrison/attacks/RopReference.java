package dev.garrison.attacks;

import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import java.util.Optional;

/**
 * The reference r of {@link Rop} at one step, and the rows that are pushed at an angle to it. All
 * arithmetic is in double.
 */
final class RopReference {
  private static final Term LAST = Term.row(0).wide();
  private static final Term MEAN = Term.row(1).wide();
  private static final Term REFERENCE = Term.number(0).times(LAST).plus(Term.number(1).times(MEAN));
  private static final Formula SUMS = Formula.of(REFERENCE, REFERENCE.squared());
  private static final Formula PUSHED = pushed().withLoop(RopReference::pushColumns);

  /**
   * A row π·a + (1 − π)·μ + length·(sideways·(e − along·r̂) + forward·r̂), with r̂ = inverse·r.
   *
   * @param axis e; empty for the vector of ones
   */
  record Push(
      double pi,
      double length,
      double sideways,
      double forward,
      double along,
      double inverse,
      Optional<Row> axis) {}

  private final double ofLast;
  private final double ofMean;
  private final Row last;
  private final Row mean;

  /** Takes r = λ·last + (1 − λ)·mean. */
  RopReference(double lambda, Row last, Row mean) {
    this.ofLast = lambda;
    this.ofMean = 1 - lambda;
    this.last = last;
    this.mean = mean;
  }

  /** Returns the sum of its values, and that of their squares. */
  double[] sums() {
    if (!mean.space().isHeap()) {
      return mean.space().totals(SUMS, new double[] {ofLast, ofMean}, last, mean);
    }
    // From the first column to the last. Sums of blocks would round in another way
    float[] lasts = last.values();
    float[] means = mean.values();
    double sum = 0;
    double squares = 0;
    for (int c = 0; c < means.length; c++) {
      double r = ofLast * lasts[c] + ofMean * means[c];
      sum += r;
      squares += r * r;
    }
    return new double[] {sum, squares};
  }

  /** Returns its first value. */
  double first() {
    float[][] values = mean.space().gather(new Row[] {last, mean}, new int[] {0});
    return ofLast * values[0][0] + ofMean * values[1][0];
  }

  /** Writes a pushed row. */
  void write(Push push, Row out) {
    double[] numbers = {
      ofLast,
      ofMean,
      push.pi,
      push.length,
      push.sideways,
      push.forward,
      push.along,
      push.inverse,
      push.axis.isPresent() ? 1 : 0
    };
    out.space().evaluate(PUSHED, numbers, new Row[] {last, mean, push.axis.orElse(mean)}, out);
  }

  private static Formula pushed() {
    Term one = Term.constant(1);
    Term pi = Term.number(2);
    Term length = Term.number(3);
    Term sideways = Term.number(4);
    Term forward = Term.number(5);
    Term along = Term.number(6);
    Term unit = REFERENCE.times(Term.number(7));
    Term axis = Term.number(8).isBelow(one).choose(one, Term.row(2).wide());
    Term push = sideways.times(axis.minus(along.times(unit))).plus(forward.times(unit));
    return Formula.of(pi.times(LAST).plus(one.minus(pi).times(MEAN)).plus(length.times(push)));
  }

  private static void pushColumns(
      double[] numbers, float[][] rows, float[][] out, int from, int to) {
    double pi = numbers[2];
    double length = numbers[3];
    double sideways = numbers[4];
    double forward = numbers[5];
    double along = numbers[6];
    boolean ones = numbers[8] < 1;
    float[] lasts = rows[0];
    float[] means = rows[1];
    for (int c = from; c < to; c++) {
      double unit = (numbers[0] * lasts[c] + numbers[1] * means[c]) * numbers[7];
      double push = sideways * ((ones ? 1 : rows[2][c]) - along * unit) + forward * unit;
      out[0][c] = (float) (pi * lasts[c] + (1 - pi) * means[c] + length * push);
    }
  }
}
