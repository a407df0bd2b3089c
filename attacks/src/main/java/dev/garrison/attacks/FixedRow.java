package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import java.util.function.Consumer;

/** A row that never changes. It is made in Java, and a device gets it once. Not thread-safe. */
final class FixedRow {
  private final Consumer<float[]> writer;

  /** Null before the first use. */
  private Row row;

  /** The writer fills an array of zeros. */
  FixedRow(Consumer<float[]> writer) {
    this.writer = writer;
  }

  /** Returns it in the space and of the length of another row: not to be written to. */
  Row like(Row other) {
    if (row == null || row.space() != other.space() || row.dimension() != other.dimension()) {
      float[] values = new float[other.dimension()];
      writer.accept(values);
      row = KeptRow.moved(Row.of(values), other.space());
    }
    return row;
  }
}
