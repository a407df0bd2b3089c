package dev.garrison.aggregators;

import com.google.common.collect.Maps;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Stateful;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A vector for each worker, zero at first. One that a checkpoint holds is copied before it changes.
 * One thread.
 */
final class WorkerRows implements Stateful {
  private final Map<String, Row> rows = new HashMap<>();
  private final Set<String> handedOver = new HashSet<>();

  /** Returns how many workers have a vector. */
  int count() {
    return rows.size();
  }

  boolean has(int worker) {
    return rows.containsKey("worker" + worker);
  }

  /** The worker's vector, which the caller may change until the next call of {@link #state}. */
  float[] of(int worker, int length) {
    return in(RowSpace.heap(), worker, length).values();
  }

  /** As {@link #of}, in a space, to which the vector moves. */
  Row in(RowSpace space, int worker, int length) {
    String name = "worker" + worker;
    Row row = rows.computeIfAbsent(name, _ -> space.take(length));
    if (row.dimension() != length) {
      throw new IllegalArgumentException(
          "expected proposals of length " + row.dimension() + ", got " + length);
    }
    if (handedOver.remove(name) || row.space() != space) {
      rows.put(name, copyIn(space, row));
      row.space().give(row);
    }
    return rows.get(name);
  }

  private static Row copyIn(RowSpace space, Row row) {
    Row copy = space.take(row.dimension());
    row.copyTo(copy);
    return copy;
  }

  /** Gives a new object copies of all vectors, where they lie. */
  void copyTo(WorkerRows other) {
    rows.forEach((name, row) -> other.rows.put(name, copyIn(row.space(), row)));
  }

  /** All vectors by worker: not to be modified. */
  Map<Integer, float[]> all() {
    Map<Integer, float[]> all = new HashMap<>();
    rows.forEach(
        (name, row) -> all.put(Integer.valueOf(name.substring("worker".length())), row.values()));
    return all;
  }

  @Override
  public Map<String, float[]> state() {
    // A device's row hands over a copy
    handedOver.addAll(Maps.filterValues(rows, row -> row.space().isHeap()).keySet());
    return Map.copyOf(Maps.transformValues(rows, Row::values));
  }

  @Override
  public void restore(Map<String, float[]> state) {
    rows.clear();
    state.forEach((name, values) -> rows.put(name, Row.of(values)));
    handedOver.clear();
    handedOver.addAll(state.keySet());
  }

  @Override
  public void forget(int worker) {
    rows.remove("worker" + worker);
    handedOver.remove("worker" + worker);
  }
}
