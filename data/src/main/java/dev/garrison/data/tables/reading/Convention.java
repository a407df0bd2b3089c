package dev.garrison.data.tables.reading;

import dev.garrison.experiments.schema.Notation;

/** One of the two {@link Readings} of a cell, or what is known about which one holds. */
public enum Convention {
  /** Nothing decides. */
  OPEN,
  /** Decimal point, or day first. */
  FIRST,
  /** Decimal comma, or month first. */
  SECOND,
  /** There are cells of both. */
  MIXED;

  /** What a cell proves. */
  public static Convention of(Readings cell) {
    return Double.isNaN(cell.first()) == Double.isNaN(cell.second())
        ? OPEN
        : Double.isNaN(cell.second()) ? FIRST : SECOND;
  }

  public static Convention of(boolean date, Notation.Decimal decimal, Notation.DateOrder order) {
    if (date ? order == Notation.DateOrder.AUTO : decimal == Notation.Decimal.AUTO) {
      return OPEN;
    }
    return (date ? order == FIRST.dateOrder() : decimal == FIRST.decimal()) ? FIRST : SECOND;
  }

  /** Returns the convention with the greater count; {@code MIXED} for a tie above zero. */
  static Convention ofCounts(int first, int second) {
    if (first == second) {
      return first == 0 ? OPEN : MIXED;
    }
    return first > second ? FIRST : SECOND;
  }

  /** Returns the other one of the two decided conventions. */
  Convention opposite() {
    return this == FIRST ? SECOND : FIRST;
  }

  /** What both prove together. */
  public Convention and(Convention other) {
    return this == OPEN ? other : other == OPEN || other == this ? this : MIXED;
  }

  public boolean isDecided() {
    return this == FIRST || this == SECOND;
  }

  public Convention or(Convention other) {
    return isDecided() ? this : other;
  }

  public double pick(Readings cell) {
    return this == FIRST ? cell.first() : cell.second();
  }

  public Notation.Decimal decimal() {
    return this == FIRST
        ? Notation.Decimal.POINT
        : this == SECOND ? Notation.Decimal.COMMA : Notation.Decimal.AUTO;
  }

  public Notation.DateOrder dateOrder() {
    return this == FIRST
        ? Notation.DateOrder.DAY_FIRST
        : this == SECOND ? Notation.DateOrder.MONTH_FIRST : Notation.DateOrder.AUTO;
  }

  /** The argument that says so. */
  public String argument(boolean date) {
    return date
        ? (this == FIRST ? "date-order:day-first" : "date-order:month-first")
        : (this == FIRST ? "decimal:point" : "decimal:comma");
  }
}
