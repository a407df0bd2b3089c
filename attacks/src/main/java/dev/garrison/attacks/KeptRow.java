package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import java.util.Map;

/** A vector that an attack keeps from step to step, and in checkpoints. Not thread-safe. */
final class KeptRow {
  private Row row = Row.of(new float[0]);

  /** Returns a row of a space with the values of one that nobody uses afterwards. */
  static Row moved(Row row, RowSpace space) {
    if (row.space() == space) {
      return row;
    }
    Row copy = space.take(row.dimension());
    row.copyTo(copy);
    row.space().give(row);
    return copy;
  }

  /** Returns whether it has neither been used nor restored. */
  boolean isEmpty() {
    return row.dimension() == 0;
  }

  /** Returns it, moved to the space of another row. It is zero at first, and for a new length. */
  Row like(Row other) {
    RowSpace space = other.space();
    row = row.dimension() == other.dimension() ? moved(row, space) : space.take(other.dimension());
    return row;
  }

  /** Returns a copy for a checkpoint. */
  float[] save() {
    float[] copy = new float[row.dimension()];
    row.copyTo(Row.of(copy));
    return copy;
  }

  /** Takes a copy of a checkpoint's vector, or starts again if there is none of this name. */
  void load(Map<String, float[]> state, String name) {
    row.space().give(row);
    row = Row.of(state.getOrDefault(name, new float[0]).clone());
  }
}
