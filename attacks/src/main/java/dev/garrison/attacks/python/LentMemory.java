package dev.garrison.attacks.python;

import com.google.common.primitives.Longs;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.python.PythonDevice;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The part of PyTorch's memory that {@code lending.py} keeps for a rule and the attacks on it. It
 * can be reached only during a request that lends it. One such request at a time.
 */
final class LentMemory {
  /** Reads a request, and answers it. */
  interface Request {
    void answer(PythonConnection python) throws IOException;
  }

  private static final ScopedValue<LentMemory> OF_REQUEST = ScopedValue.newInstance();

  private final PythonDevice device = new PythonDevice(this::caller, OptionalLong.empty());

  /** A part that copies rows does what all do with NumPy's arrays, so nobody is told. */
  private final DeviceSpace<Long> space = new DeviceSpace<>(device, _ -> {});

  private final List<Row> taken = new ArrayList<>();
  private volatile Optional<PythonCaller> caller = Optional.empty();
  private List<Long> slots = List.of();

  /** Returns the memory in which the rows of this thread's request lie; empty if they travel. */
  static Optional<LentMemory> ofRows() {
    return OF_REQUEST.isBound() && !OF_REQUEST.get().slots.isEmpty()
        ? Optional.of(OF_REQUEST.get())
        : Optional.empty();
  }

  /** Reads the slots of the user's tensors, and then serves the request behind them. */
  void lend(PythonConnection python, Request request) throws IOException {
    slots = Arrays.stream(python.readInts()).asLongStream().boxed().toList();
    caller = Optional.of(PythonCaller.current());
    try {
      var _ =
          ScopedValue.where(OF_REQUEST, this)
              .call(() -> {
                request.answer(python);
                return this;
              });
    } finally {
      caller = Optional.empty();
      giveBack();
    }
  }

  private PythonCaller caller() {
    return caller.orElseThrow(() ->
        new UserException(
            "an interrupted call has lost the state that lay on the GPU; load a state_dict, or make a new object"));
  }

  /** Returns the user's tensors. */
  Row[] givenRows(int length) {
    Row[] rows = take(slots.size(), length);
    space.assign(slots, rows);
    return rows;
  }

  /** Returns rows that last until the answer. */
  Row[] take(int count, int length) {
    Row[] rows = new Row[count];
    Arrays.setAll(rows, _ -> space.takeLasting(length));
    taken.addAll(List.of(rows));
    return rows;
  }

  /**
   * Has Python carry out all that waits, and writes an answer whose rows are slots. The user's
   * tensors are freed first, so that Python copies only those that a part has kept.
   */
  void answer(PythonConnection python, int[] workers, Row[] results) throws IOException {
    Row[] held = new Row[results.length];
    for (int k = 0; k < held.length; k++) {
      held[k] = space.takeLasting(results[k].dimension());
      results[k].copyTo(held[k]);
    }
    giveBack();
    taken.addAll(List.of(held));
    long[] filled = space.reading(held, Longs::toArray);
    device.writeOrders(python);
    python.writeText(PythonConnection.OK);
    python.writeList(workers);
    python.writeLongs(filled);
  }

  private void giveBack() {
    taken.forEach(space::give);
    taken.clear();
  }
}
