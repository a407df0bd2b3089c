package dev.garrison.aggregators.python;

import com.google.common.primitives.Longs;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The rows of one call of a user's part, and its results, for {@code carried_rows.py}. Those in
 * Python's memory stay there, and all others travel. Not thread-safe.
 */
public final class CarriedRows {
  private final Optional<DeviceSpace<Long>> space;
  private final List<Long> given;
  private final List<Long> results;
  private final float[][] travelling;

  /**
   * Prepares a call.
   *
   * @param rows at least one; nobody writes to them until the call ends
   * @param most results that it may have
   */
  public CarriedRows(Row[] rows, int most) {
    space = PythonDevice.of(rows[0].space());
    given = space.map(there -> there.reading(rows, slots -> slots)).orElse(List.of());
    results = space.map(there -> PythonDevice.under(there).newSlots(most)).orElse(List.of());
    travelling = space.isPresent() ? new float[0][] : Row.valuesOf(rows);
  }

  /** Begins the request. */
  public void begin(PythonConnection python, String request) throws IOException {
    if (space.isPresent()) {
      PythonDevice.under(space.get()).writeOrders(python);
    }
    python.writeText(request);
  }

  /** Ends the request with the rows and the part's state. */
  public void send(PythonConnection python, PythonMemory state) throws IOException {
    python.writeLongs(Longs.toArray(given));
    python.writeLongs(Longs.toArray(results));
    state.send(python, travelling);
  }

  /** Reads the end of the answer. If it has only one result, all rows get that. */
  public void receive(PythonConnection python, PythonMemory state, Row... out) throws IOException {
    Row[] answered = Arrays.copyOf(out, python.readInt());
    if (space.isPresent()) {
      state.receive(python);
      space.get().assign(results.subList(0, answered.length), answered);
    } else {
      float[][] values = new float[answered.length][];
      Arrays.setAll(
          values, k -> out[k].space().isHeap() ? out[k].values() : new float[out[k].dimension()]);
      state.receive(python, values);
      for (int k = 0; k < values.length; k++) {
        if (!out[k].space().isHeap()) {
          Row.of(values[k]).copyTo(out[k]);
        }
      }
    }
    for (int k = answered.length; k < out.length; k++) {
      out[0].copyTo(out[k]);
    }
  }
}
