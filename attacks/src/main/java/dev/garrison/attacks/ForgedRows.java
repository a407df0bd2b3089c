package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Writes forged rows, so that equal ones share a device's vector, and are copied once. Thread-safe.
 */
final class ForgedRows {
  private ForgedRows() {}

  /** Has a writer fill rows of a space, which end in the given rows, wherever those lie. */
  static void writeIn(RowSpace space, Row[] forged, Consumer<Row[]> writer) {
    if (Arrays.stream(forged).allMatch(row -> row.space() == space)) {
      writer.accept(forged);
      return;
    }
    Row[] written = new Row[forged.length];
    Arrays.setAll(written, k -> space.take(forged[k].dimension()));
    try {
      writer.accept(written);
      move(Row.valuesOf(written), forged);
    } finally {
      Arrays.stream(written).forEach(space::give);
    }
  }

  /** Has a writer fill an array, which ends in the given row, wherever that lies. */
  static void writeAsArray(Row out, Consumer<float[]> writer) {
    writeIn(RowSpace.heap(), new Row[] {out}, rows -> writer.accept(rows[0].values()));
  }

  private static void move(float[][] values, Row[] forged) {
    for (int k = 0; k < forged.length; k++) {
      int first = 0;
      while (!Arrays.equals(values[first], values[k])) {
        first++;
      }
      Row source = first < k ? forged[first] : Row.of(values[k]);
      source.copyTo(forged[k]);
    }
  }

  /** Writes the one result of a formula to every forged row, any of which it may read. */
  static void evaluate(
      RowSpace space, Formula formula, double[] numbers, Row[] rows, Row[] forged) {
    if (!space.isHeap()) {
      space.evaluate(formula, numbers, rows, forged[0]);
      copyFirst(forged);
      return;
    }
    float[][] in = Row.valuesOf(rows);
    float[][] out = Row.valuesOf(forged);
    // A block is copied while it is in the cache
    ColumnBlocks.forEach(
        out[0].length,
        (from, to, block) -> {
          formula.run(numbers, in, out, from, to);
          for (int k = 1; k < out.length; k++) {
            System.arraycopy(out[0], from, out[k], from, to - from);
          }
        });
  }

  /** Makes every forged row the first. */
  static void copyFirst(Row[] forged) {
    for (int k = 1; k < forged.length; k++) {
      forged[0].copyTo(forged[k]);
    }
  }
}
