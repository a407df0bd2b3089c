package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.NormMedian;
import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.kernels.WeightedSums;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The clipped mean of the majority that agrees in direction, with optional noise.
 *
 * <p>Shapes: n rows of length d. Formula: rows are linked by rising cosine distance until more than
 * half are connected. That is HDBSCAN's one cluster at the paper's settings. Its rows are clipped
 * to the median S of all norms and averaged. Each coordinate gets normal noise of deviation λS.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties: all links of the last length count. A row that is not finite is
 * excluded and spends one of the f; too few others give a {@link NotEnoughProposalsException}.
 *
 * <p>Guarantee: apart from the noise, the output is no longer than the longest honest row. Its
 * direction is not bounded.
 *
 * <p>Inputs are not modified. One call at a time. Cost: d·n² operations.
 *
 * <p>Paper: Nguyen et al. 2022, FLAME: Taming Backdoors in Federated Learning, USENIX Security.
 */
@Plugin(
    name = "flame",
    summary = "clipped mean of the majority that agrees in direction, with optional noise",
    paper = "Nguyen et al. 2022, FLAME: Taming Backdoors in Federated Learning, USENIX Security")
@Requires(perF = 2, plus = 1)
public final class Flame implements Aggregator {
  private record Link(int i, int j, double length) {}

  private final FiniteRows rows;
  private final RowGram gram = new RowGram();
  private final Seed seed;
  private final double lambda;

  /** The noise is off by default: its length is λ√d median norms. */
  public Flame(
      Cohort cohort,
      Seed seed,
      @Arg(
              name = "lambda",
              value = "0",
              min = 0,
              help = "noise per coordinate, in median norms; published: 0.001")
          double lambda) {
    this.rows = new FiniteRows(Flame.class, cohort);
    this.seed = seed;
    this.lambda = lambda;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    NormMedian lengths = new NormMedian(rows.selectByNorm(proposals, gram));
    int[] kept = majority(rows.count());
    rows.keep(kept, () -> lengths.clippedMean(kept));
    WeightedSums.sum(lengths.clippedMean(kept), rows.select(kept), out);
    if (lambda > 0) {
      // Its normal values are the same on every JVM
      java.util.Random random =
          new java.util.Random(seed.derive("flame", proposals.step()).value());
      for (int c = 0; c < out.length; c++) {
        out[c] = Vectors.saturated(out[c] + lambda * lengths.median() * random.nextGaussian());
      }
    }
  }

  private int[] majority(int n) {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < i; j++) {
        links.add(new Link(i, j, 1 - gram.cosine(rows.index(i), rows.index(j))));
      }
    }
    links.sort(Comparator.comparingDouble(Link::length));
    int[] component = IntStream.range(0, n).toArray();
    int[] majority = {0};
    double last = Double.POSITIVE_INFINITY;
    for (Link link : links) {
      int one = component[link.i()];
      int other = component[link.j()];
      if (one != other && link.length() <= last) {
        Arrays.setAll(component, i -> component[i] == other ? one : component[i]);
        int[] joined = IntStream.range(0, n).filter(i -> component[i] == one).toArray();
        if (2 * joined.length > n) {
          majority = joined;
          last = link.length();
        }
      }
    }
    return majority;
  }
}
