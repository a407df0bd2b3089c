package dev.garrison.attacks.python;

import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.core.state.State;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** A rule, pre-aggregator or attack of Python's, with its count of steps. Any thread. */
abstract class Served {
  final ReceivedRows received = new ReceivedRows();
  long step;

  /**
   * Makes one step. In this and every other request, an unchecked failure leaves the request read
   * whole, and nothing of the answer written.
   */
  abstract void call(PythonConnection python) throws IOException;

  /** The memory of all parts. */
  abstract State state();

  /** Takes over a memory, before the first step. */
  abstract void restore(State state);

  final synchronized void save(PythonConnection python) throws IOException {
    State whole = state();
    Map<String, float[]> state = new TreeMap<>(whole.vectors());
    python.writeText(PythonConnection.OK);
    python.writeLong(step);
    python.writeInts(whole.json().size());
    for (Map.Entry<String, String> value : new TreeMap<>(whole.json()).entrySet()) {
      python.writeText(value.getKey());
      python.writeText(value.getValue());
    }
    python.writeInts(state.size());
    for (Map.Entry<String, float[]> entry : state.entrySet()) {
      python.writeText(entry.getKey());
      python.writeInts(entry.getValue().length);
    }
    python.writeRows(state.values().toArray(float[][]::new));
  }

  final synchronized void load(PythonConnection python) throws IOException {
    step = python.readLong();
    State whole = new State();
    for (int left = python.readInt(); left > 0; left--) {
      whole.putJson(python.readText(), python.readText());
    }
    Map<String, Integer> lengths = new LinkedHashMap<>();
    for (int left = python.readInt(); left > 0; left--) {
      lengths.put(python.readText(), python.readInt());
    }
    try {
      lengths.forEach((name, length) -> whole.putVector(name, new float[length]));
    } catch (OutOfMemoryError e) {
      python.skipRows(lengths.values().stream().mapToLong(length -> length).sum());
      throw e;
    }
    python.readRows(lengths.keySet().stream().map(whole::vector).toArray(float[][]::new));
    restore(whole);
    python.writeText(PythonConnection.OK);
  }
}
