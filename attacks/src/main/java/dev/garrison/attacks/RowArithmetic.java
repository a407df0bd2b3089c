package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/** Small operations on rows of any space. Thread-safe. */
final class RowArithmetic {
  private RowArithmetic() {}

  /** Returns ‖x‖ of each row; NaN if it is not finite. */
  static double[] norms(Row... rows) {
    return Arrays.stream(rows[0].space().squaredNorms(rows))
        .map(squared -> Double.isFinite(squared) ? Math.sqrt(squared) : Double.NaN)
        .toArray();
  }

  /** Returns ‖x − centre‖ of each row, which may be infinite once its square overflows a float. */
  static double[] distances(Row centre, Row... rows) {
    RowSpace space = centre.space();
    if (space.isHeap()) {
      return Arrays.stream(rows)
          .mapToDouble(row -> Math.sqrt(Vectors.squaredDistance(row.values(), centre.values())))
          .toArray();
    }
    return Arrays.stream(space.squaredDistances(rows, centre))
        .map(squared -> squared > Float.MAX_VALUE ? Double.POSITIVE_INFINITY : Math.sqrt(squared))
        .toArray();
  }

  /** out ← out + factor·x */
  static void add(float factor, Row x, Row out) {
    out.space().addScaled(factor, x, out);
  }

  /** out ← out + length·v/‖v‖; nothing happens if v is zero or not finite. */
  static void addDirection(double length, Row v, Row out) {
    float factor = (float) (length / norms(v)[0]);
    if (Float.isFinite(factor)) {
      add(factor, v, out);
    }
  }

  /** Writes zeros, whatever the row held. */
  static void clear(Row row) {
    if (row.space().isHeap()) {
      Arrays.fill(row.values(), 0);
      return;
    }
    Row zeros = row.space().take(row.dimension());
    zeros.copyTo(row);
    row.space().give(zeros);
  }

  /** Returns a function that builds the formula for each number of rows once. */
  static IntFunction<Formula> byCount(IntFunction<Formula> build) {
    Map<Integer, Formula> built = new ConcurrentHashMap<>();
    return count -> built.computeIfAbsent(count, build::apply);
  }
}
