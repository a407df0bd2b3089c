package dev.garrison.cluster.update;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;

/** The formulas of a momentum on a device. They round as {@link Vectors#mix} does on the heap. */
final class Mixtures {
  private static final Term MOMENTUM = Term.row(0);
  private static final Term UPDATE = Term.row(1);
  private static final Term FLOOR = Term.number(0);
  private static final Term MIXED = mix(1, MOMENTUM, UPDATE);
  private static final Formula ONCE = Formula.of(MIXED);
  private static final Formula TWICE = Formula.of(MIXED, mix(3, MOMENTUM, MIXED));

  private Mixtures() {}

  /** Takes the two shares from a call's numbers, from the given index on. */
  private static Term mix(int shares, Term first, Term second) {
    Term value = first.times(Term.number(shares)).plus(second.times(Term.number(shares + 1)));
    return value.abs().isBelow(FLOOR).choose(Term.constant(0), value);
  }

  /** Sets both rows to share·momentum + (1 − share)·update, with 0 below the floor. */
  static void once(float share, float floor, Row momentum, Row update) {
    double[] numbers = {floor, share, 1 - share};
    update.space().evaluate(ONCE, numbers, new Row[] {momentum, update}, update);
    update.copyTo(momentum);
  }

  /** Sets the update as {@link #once} does, and then mixes the result into the momentum. */
  static void twice(float first, float second, float floor, Row momentum, Row update) {
    double[] numbers = {floor, first, 1 - first, second, 1 - second};
    update.space().evaluate(TWICE, numbers, new Row[] {momentum, update}, update, momentum);
  }
}
