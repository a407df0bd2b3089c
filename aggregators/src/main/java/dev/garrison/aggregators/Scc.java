package dev.garrison.aggregators;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.algorithms.KrumScores;
import dev.garrison.aggregators.algorithms.Shuffles;
import dev.garrison.aggregators.kernels.CentreDistances;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.kernels.WeightedSums;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.state.ForwardingStateful;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Sequential centered clipping: the centre moves after each bucket, so that an attacker cannot know
 * it.
 *
 * <p>Shapes: n rows of length d. Formula: rows are sorted by their cosine to the last output v, and
 * cut into runs. Each bucket B gets a random row of each run. For one bucket after the other, v ← v
 * + mean over B of clip_τ(x_i − v).
 *
 * <p>Requirement: n ≥ 2f + 1. The output moves by up to τ for each bucket. Ties: the lowest worker
 * id. A row that is not finite is excluded and spends one of the f; too few others give a {@link
 * NotEnoughProposalsException}.
 *
 * <p>Guarantee: the output is at most τ for each bucket away from the last one.
 *
 * <p>Inputs are not modified. One call at a time. Cost: three readings of the rows; a state of d
 * floats.
 *
 * <p>Paper: Özfatura et al. 2023, Byzantines Can Also Learn from History, IEEE TIFS.
 */
@Plugin(
    name = "scc",
    summary = "centered clipping, bucket after bucket",
    paper = "Özfatura et al. 2023, Byzantines Can Also Learn from History, IEEE TIFS")
@Requires(perF = 2, plus = 1)
public final class Scc implements Aggregator, ForwardingStateful {
  private final FiniteRows rows;
  private final Seed seed;
  private final double tau;
  private final int size;
  private final boolean average;
  private float[] mean = {};
  private final WorkerRows memory = new WorkerRows();
  private final ReferenceProducts products = new ReferenceProducts();

  /** The first centre is zero. A τ of NaN is the lower median of ‖x_i − v‖ as each step begins. */
  public Scc(
      Cohort cohort,
      Seed seed,
      @Arg(
              name = "tau",
              value = "auto",
              earlier = "1",
              min = 1e-30,
              auto = true,
              help = ClippingRadius.HELP)
          double tau,
      @Arg(name = "size", value = "3", min = 1, help = "proposals in a bucket") int size,
      @Arg(
              name = "average",
              value = "false",
              help = "clip the mean of a bucket, not each of its proposals")
          boolean average) {
    this.average = average;
    this.rows = new FiniteRows(Scc.class, cohort);
    this.seed = seed;
    this.tau = tau;
    this.size = size;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    float[] kept = memory.of(0, out.length);
    products.compute(proposals.rows(), kept);
    rows.select(proposals, i -> Double.isFinite(products.squared(i)));
    int[] order =
        KrumScores.least(
            IntStream.range(0, rows.count())
                .map(rows::index)
                .mapToDouble(products::cosine)
                .toArray(),
            rows.count());
    double radius = tau;
    if (Double.isNaN(tau)) {
      radius = ClippingRadius.median(CentreDistances.squared(rows.all(), kept));
    }
    float[] centre = kept;
    for (int[] bucket : deal(order, products.squaredReference() == 0, proposals.step())) {
      float[][] members = members(bucket, out.length);
      double[] squared = CentreDistances.squared(members, centre);
      double[] weights = new double[members.length + 1];
      for (int k = 0; k < members.length; k++) {
        double share = ClippingRadius.share(radius, squared[k]);
        weights[k + 1] = share / members.length;
        weights[0] += (1 - share) / members.length;
      }
      // The two vectors take turns, which saves a copy for each bucket
      float[] next = centre == kept ? out : kept;
      WeightedSums.sum(weights, ObjectArrays.concat(centre, members), next);
      centre = next;
    }
    System.arraycopy(centre, 0, centre == kept ? out : kept, 0, out.length);
  }

  /** The buckets of rows in this order, which it shuffles. */
  int[][] deal(int[] order, boolean unordered, long step) {
    SplittableRandom random = seed.derive("scc", step).random();
    int n = order.length;
    if (unordered) {
      Shuffles.shuffle(order, 0, n, random);
    }
    int[] starts =
        IntStream.rangeClosed(0, size)
            .map(run -> run * (n / size) + Math.min(run, n % size))
            .toArray();
    for (int run = 0; run < size; run++) {
      Shuffles.shuffle(order, starts[run], starts[run + 1], random);
    }
    return IntStream.range(0, starts[1])
        .mapToObj(j ->
            IntStream.range(0, size)
                .filter(run -> starts[run] + j < starts[run + 1])
                .map(run -> order[starts[run] + j])
                .toArray())
        .toArray(int[][]::new);
  }

  @Override
  public Object memory() {
    return memory;
  }

  private float[][] members(int[] bucket, int d) {
    if (!average) {
      return rows.select(bucket);
    }
    mean = Vectors.sized(mean, d);
    RowMeans.mean(rows.select(bucket), mean);
    return new float[][] {mean};
  }
}
