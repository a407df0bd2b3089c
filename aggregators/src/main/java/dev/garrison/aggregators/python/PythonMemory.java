package dev.garrison.aggregators.python;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ObjectArrays;
import dev.garrison.core.Stateful;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;

/**
 * The state of a Python object, which only Python can read. It travels with each call, so trials,
 * runs and checkpoints treat it like any plugin's. One call at a time.
 */
public final class PythonMemory implements Stateful {
  private static final String KEY = "python-object";

  /** Stands for a state that the checkpoint lacks, until the object changes and Python warns. */
  private static final float[] NOT_STORED = {0};

  /** Empty while the object is as the user gave it. Replaced, and never written to. */
  private float[] values = {};

  /** Ends a request with some rows and the state. */
  public void send(PythonConnection python, float[]... rows) throws IOException {
    python.writeInts(values.length);
    python.writeRows(ObjectArrays.concat(rows, values));
  }

  /** Reads the end of an answer, which has some rows and the new state. */
  public void receive(PythonConnection python, float[]... rows) throws IOException {
    float[] next = new float[python.readInt()];
    python.readRows(ObjectArrays.concat(rows, next));
    values = next;
  }

  @Override
  public Map<String, float[]> state() {
    return Arrays.equals(values, NOT_STORED) ? ImmutableMap.of() : ImmutableMap.of(KEY, values);
  }

  @Override
  public void restore(Map<String, float[]> state) {
    values = state.getOrDefault(KEY, NOT_STORED);
  }
}
