package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.Arrays;
import java.util.function.Consumer;

/** Copies forged rows, so that equal ones cross between a device and the heap once. Any thread. */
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

  /** Writes arrays to rows of any space. */
  static void move(float[][] values, Row[] forged) {
    for (int k = 0; k < forged.length; k++) {
      int first = 0;
      while (!Arrays.equals(values[first], values[k])) {
        first++;
      }
      Row source = first < k ? forged[first] : Row.of(values[k]);
      source.copyTo(forged[k]);
    }
  }

  /** Makes every forged row the first. */
  static void copyFirst(Row[] forged) {
    for (int k = 1; k < forged.length; k++) {
      forged[0].copyTo(forged[k]);
    }
  }
}
