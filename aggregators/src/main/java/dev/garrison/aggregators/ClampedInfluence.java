package dev.garrison.aggregators;

import com.google.common.base.Suppliers;
import dev.garrison.aggregators.algorithms.ClampingLoss;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Traces the weights of clamped rows back, and subtracts what the clamping removed. */
final class ClampedInfluence implements Influence {
  private final Influence later;
  private final Supplier<double[]> kept;

  /** Takes the weights that later stages gave to the clamped copies of the rows. */
  ClampedInfluence(Influence later, float[][] rows, float[][] clamped) {
    this.later = later;
    kept = Suppliers.memoize(() -> ClampingLoss.keptShares(rows, clamped));
  }

  @Override
  public double[] weights() {
    double[] weights = later.weights();
    return IntStream.range(0, weights.length)
        .mapToDouble(i -> weights[i] * kept.get()[i])
        .toArray();
  }

  @Override
  public double keptShare() {
    double total = Arrays.stream(later.weights()).sum();
    return total > 0 ? later.keptShare() * Arrays.stream(weights()).sum() / total : 0;
  }
}
