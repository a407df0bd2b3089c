package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.algorithms.MeanDistances;
import dev.garrison.aggregators.gossip.MixingRule;
import dev.garrison.aggregators.gossip.Mixture;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A few smoothed Weiszfeld steps towards the geometric median of a node's model and its
 * neighbours': z ← Σ w_j m_j / Σ w_j with w_j = 1/max(ν, ‖m_j − z‖), from z = 0. Papers on gossip
 * compare with this form; {@code robust,rule:geometric-median} finds the median itself. A message
 * whose distance overflows has no weight. In a small neighbourhood the steps work on pairwise
 * distances, and read the models again only where those are too coarse. Any thread.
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
    float[][] rows = seen.rows();
    PairwiseDistances pairs = new PairwiseDistances();
    // Pairs cost n²/2 passes over a row, and each step that they save costs 2n
    boolean byPairs = rows.length <= 4L * (iterations - 1);
    if (byPairs) {
      pairs.reuse(seen.sharedDistances());
      pairs.computeInFloat(rows);
      byPairs = IntStream.range(0, rows.length).allMatch(pairs::isFinite);
    }
    Arrays.fill(out, 0);
    double[] weights = weights(measured(rows, out));
    for (int step = 1; step < iterations; step++) {
      Optional<double[]> inferred =
          byPairs ? MeanDistances.squared(pairs::squared, weights, nu) : Optional.empty();
      if (inferred.isEmpty()) {
        write(seen, weights, out);
      }
      weights = weights(inferred.orElseGet(() -> measured(rows, out)));
    }
    write(seen, weights, out);
  }

  private static void write(Neighbourhood seen, double[] weights, float[] out) {
    new Mixture(seen, Arrays.copyOfRange(weights, 1, weights.length)).write(out);
  }

  private static double[] measured(float[][] rows, float[] centre) {
    return Arrays.stream(rows).mapToDouble(row -> Vectors.squaredDistance(row, centre)).toArray();
  }

  /** They add up to 1; where no row has any weight, the node's own has all. */
  private double[] weights(double[] squared) {
    double[] pulls = Arrays.stream(squared).map(s -> 1 / Math.max(nu, Math.sqrt(s))).toArray();
    double total = Arrays.stream(pulls).sum();
    Arrays.setAll(pulls, k -> total != 0 ? pulls[k] / total : k == 0 ? 1 : 0);
    return pulls;
  }
}
