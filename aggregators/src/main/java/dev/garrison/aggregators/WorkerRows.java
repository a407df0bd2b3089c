package dev.garrison.aggregators;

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
  private final Map<String, float[]> rows = new HashMap<>();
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
    String name = "worker" + worker;
    if (handedOver.remove(name)) {
      rows.put(name, rows.get(name).clone());
    }
    float[] row = rows.computeIfAbsent(name, absent -> new float[length]);
    if (row.length != length) {
      throw new IllegalArgumentException(
          "expected proposals of length " + row.length + ", got " + length);
    }
    return row;
  }

  /** All vectors by worker: not to be modified. */
  Map<Integer, float[]> all() {
    Map<Integer, float[]> all = new HashMap<>();
    rows.forEach((name, row) -> all.put(Integer.valueOf(name.substring("worker".length())), row));
    return all;
  }

  @Override
  public Map<String, float[]> state() {
    handedOver.addAll(rows.keySet());
    return Map.copyOf(rows);
  }

  @Override
  public void restore(Map<String, float[]> state) {
    rows.clear();
    rows.putAll(state);
    handedOver.clear();
    handedOver.addAll(state.keySet());
  }

  @Override
  public void forget(int worker) {
    rows.remove("worker" + worker);
    handedOver.remove("worker" + worker);
  }
}
