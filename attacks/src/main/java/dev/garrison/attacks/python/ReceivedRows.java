package dev.garrison.attacks.python;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.ParameterRanges.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The rows of Python's latest call and their layers, in arrays that are reused. One thread. */
final class ReceivedRows implements ParameterRanges {
  private float[][] buffers = {};
  private List<Span> layers = List.of();
  private int length;
  private Row[] results = {};

  /**
   * Reads the layers' sizes, which of them are matrices, the workers, and their rows.
   *
   * @param spare how many rows {@link #results} is to have
   */
  Proposals read(PythonConnection python, long step, int spare) throws IOException {
    int[] sizes = python.readInts();
    int[] matrices = python.readInts();
    int[] workers = python.readInts();
    layers = new ArrayList<>();
    length = 0;
    for (int k = 0; k < sizes.length; k++) {
      layers.add(new Span(length, length + sizes[k], matrices[k] != 0));
      length += sizes[k];
    }
    Optional<LentMemory> lent = LentMemory.ofRows();
    if (lent.isPresent()) {
      results = lent.get().take(spare, length);
      return Proposals.ofRows(step, workers, lent.get().givenRows(length));
    }
    if (buffers.length < spare + workers.length || buffers[0].length != length) {
      // The old rows must be garbage before the new ones are allocated
      buffers = new float[0][];
      results = new Row[0];
      try {
        buffers = new float[spare + workers.length][length];
      } catch (OutOfMemoryError e) {
        python.skipRows((long) workers.length * length);
        throw e;
      }
    }
    float[][] rows = Arrays.copyOfRange(buffers, spare, spare + workers.length);
    python.readRows(rows);
    results = Row.ofEach(Arrays.copyOf(buffers, spare));
    return new Proposals(step, workers, rows);
  }

  /** Further rows of the same length and space. */
  Row[] results() {
    return results.clone();
  }

  /** Writes the answer to a call: some workers, and rows. */
  static void answer(PythonConnection python, int[] workers, Row... rows) throws IOException {
    Optional<LentMemory> lent = LentMemory.ofRows();
    if (lent.isPresent()) {
      lent.get().answer(python, workers, rows);
      return;
    }
    float[][] values = Row.valuesOf(rows);
    python.writeText(PythonConnection.OK);
    python.writeList(workers);
    python.writeRows(values);
  }

  /** An attack may try its rows on a rule that has not seen any yet. */
  void useLayersOf(ReceivedRows other) {
    layers = other.layers;
    length = other.length;
  }

  @Override
  public List<Span> of(int dimension) {
    return dimension == length ? layers : ParameterRanges.whole().of(dimension);
  }
}
