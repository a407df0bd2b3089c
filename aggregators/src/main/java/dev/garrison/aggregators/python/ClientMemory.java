package dev.garrison.aggregators.python;

import dev.garrison.core.Stateful;
import java.io.IOException;
import java.util.Map;

/**
 * What the user's own client remembers at one worker of one run. Only {@code client_memory.py} can
 * read it, and it travels with each round. One round at a time; any thread may take a copy.
 */
public final class ClientMemory implements Stateful {
  private static final String KEY = "client-memory";
  private static final int NO_WORKER = -1;
  private static final float[] EMPTY = {};

  private final int worker;

  /** Replaced, and never written to. */
  private volatile float[] values = EMPTY;

  /** Begins with nothing remembered. */
  public ClientMemory(int worker) {
    this.worker = worker;
  }

  /** Returns an empty one for a round of the server's own. */
  public static ClientMemory ofServer() {
    return new ClientMemory(NO_WORKER);
  }

  /** Returns one for a trial, whose changes do not reach this one. */
  public ClientMemory copy() {
    ClientMemory copy = new ClientMemory(worker);
    copy.values = values;
    return copy;
  }

  /** Writes the worker's number and the memory. */
  public void send(PythonConnection python) throws IOException {
    float[] now = values;
    python.writeInts(worker, now.length);
    python.flush();
    if (now.length > 0) {
      // Python may still have been reading earlier rows from the ring
      python.readInt();
      python.writeRows(now);
    }
  }

  /** Reads the memory as a round has left it. */
  public void receive(PythonConnection python) throws IOException {
    float[] next = new float[python.readInt()];
    if (next.length > 0) {
      python.readRows(next);
      // Python waits for this before it uses the ring again
      python.writeInts(next.length);
      python.flush();
    }
    values = next;
  }

  @Override
  public Map<String, float[]> state() {
    float[] now = values;
    return now.length == 0 ? Map.of() : Map.of(KEY, now);
  }

  @Override
  public void restore(Map<String, float[]> state) {
    values = state.getOrDefault(KEY, EMPTY);
  }
}
