package dev.garrison.attacks.python;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.ParameterRanges.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The rows of Python's latest call and their layers, in arrays that are reused. One thread. */
final class ReceivedRows implements ParameterRanges {
  private float[][] buffers = {};
  private List<Span> layers = List.of();
  private int length;
  private int spare;

  /**
   * Reads the layers' sizes, which of them are matrices, the workers, and their rows.
   *
   * @param results how many arrays {@link #results} is to have
   */
  Proposals read(PythonConnection python, long step, int results) throws IOException {
    int[] sizes = python.readInts();
    int[] matrices = python.readInts();
    int[] workers = python.readInts();
    layers = new ArrayList<>();
    length = 0;
    for (int k = 0; k < sizes.length; k++) {
      layers.add(new Span(length, length + sizes[k], matrices[k] != 0));
      length += sizes[k];
    }
    spare = results;
    if (buffers.length < spare + workers.length || buffers[0].length != length) {
      // The old rows must be garbage before the new ones are allocated
      buffers = new float[0][];
      try {
        buffers = new float[spare + workers.length][length];
      } catch (OutOfMemoryError e) {
        python.skipRows((long) workers.length * length);
        throw e;
      }
    }
    float[][] rows = Arrays.copyOfRange(buffers, spare, spare + workers.length);
    python.readRows(rows);
    return new Proposals(step, workers, rows);
  }

  /** Further arrays of the rows' length. */
  float[][] results() {
    return Arrays.copyOf(buffers, spare);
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
