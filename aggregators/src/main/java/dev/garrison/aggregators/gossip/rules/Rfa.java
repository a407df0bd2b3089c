package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * A few smoothed Weiszfeld steps towards the geometric median of a node's model and its
 * neighbours': z ← Σ w_j m_j / Σ w_j with w_j = 1/max(ν, ‖m_j − z‖), from z = 0. Papers on gossip
 * compare with this form; {@code robust,rule:geometric-median} finds the median itself. A message
 * whose distance overflows has no weight. Any thread.
 */
@Plugin(
    name = "rfa",
    summary = "a few smoothed steps from zero towards the geometric median",
    paper = "Pillutla et al. 2022, Robust Aggregation for Federated Learning, IEEE TSP")
public final class Rfa implements MixingRule {
  private final int iterations;
  private final double nu;

  /**
   * @param iterations number of steps
   * @param nu ν, more than 0
   */
  public Rfa(
      @Arg(name = "iterations", value = "8", min = 1, help = "number of steps") int iterations,
      @Arg(name = "nu", value = "0.1", min = 1e-30, help = "minimum distance that counts")
          double nu) {
    this.iterations = iterations;
    this.nu = nu;
  }

  @Override
  public void mix(Neighbourhood seen, float[] out) {
    Arrays.fill(out, 0);
    double[] shares = new double[seen.count()];
    for (int step = 0; step < iterations; step++) {
      Arrays.setAll(shares, k -> weight(seen.message(k), out));
      double total = weight(seen.own(), out) + Arrays.stream(shares).sum();
      Arrays.setAll(shares, k -> total == 0 ? 0 : shares[k] / total);
      Shares.add(seen, shares, out);
    }
  }

  private double weight(float[] model, float[] centre) {
    return 1 / Math.max(nu, Math.sqrt(Vectors.squaredDistance(model, centre)));
  }
}
