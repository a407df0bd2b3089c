package dev.garrison.aggregators.space;

import static com.google.common.base.Preconditions.checkArgument;

/** The check of a call's rows, which gives the same refusal in every space. */
final class Lengths {
  private Lengths() {}

  /** Returns the length that at least one row, and any others, must have in common. */
  static int check(Row[] rows, Row... others) {
    checkArgument(rows.length > 0, "rows: expected at least one");
    int dimension = rows[0].dimension();
    for (Row[] group : new Row[][] {rows, others}) {
      for (Row row : group) {
        checkArgument(
            row.dimension() == dimension,
            "rows: expected length %s, got %s",
            dimension,
            row.dimension());
      }
    }
    return dimension;
  }

  static void checkWeights(double[] weights, Row[] rows) {
    checkArgument(
        weights.length == rows.length, "weights: expected %s, got %s", rows.length, weights.length);
  }

  static void checkTrim(int f, Row[] rows) {
    checkArgument(
        f >= 0 && f < rows.length, "f: expected fewer than the %s rows, got %s", rows.length, f);
  }
}
