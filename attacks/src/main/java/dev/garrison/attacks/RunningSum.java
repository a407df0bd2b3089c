package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.Map;

/**
 * A sum of vectors in which earlier steps may fade. It keeps a goal steady against the noise of
 * batches.
 */
final class RunningSum implements Stateful {
  private static final String NAME = "sum";

  private float[] sum = {};

  /** The sum itself, of length d, to which the caller adds. */
  float[] get(int d) {
    sum = Vectors.sized(sum, d);
    return sum;
  }

  /** The same, after multiplying it by a factor. A sum that is not finite starts again. */
  float[] faded(int d, float memory) {
    if (!Vectors.allFinite(get(d))) {
      Arrays.fill(sum, 0);
    }
    Vectors.scale(memory, sum, sum, 0, d);
    return sum;
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of(NAME, sum.clone());
  }

  @Override
  public void restore(Map<String, float[]> state) {
    sum = state.getOrDefault(NAME, new float[0]).clone();
  }
}
