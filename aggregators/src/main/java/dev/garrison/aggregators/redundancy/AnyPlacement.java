package dev.garrison.aggregators.redundancy;

import com.google.common.math.IntMath;
import dev.garrison.aggregators.Indices;
import java.util.stream.IntStream;

/**
 * The worst case where every r of K workers share a batch: all placements of colluders are equal.
 * Immutable.
 */
record AnyPlacement(int workers, int replication) implements WorstCase {
  @Override
  public int owned(int colluding) {
    int owned = 0;
    for (int bad = replication / 2 + 1; bad <= Math.min(replication, colluding); bad++) {
      if (replication - bad <= workers - colluding) {
        owned +=
            IntMath.binomial(colluding, bad)
                * IntMath.binomial(workers - colluding, replication - bad);
      }
    }
    return owned;
  }

  @Override
  public Indices placement(int colluding) {
    return Indices.copyOf(IntStream.range(0, colluding));
  }
}
