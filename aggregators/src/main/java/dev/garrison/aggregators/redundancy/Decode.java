package dev.garrison.aggregators.redundancy;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.kernels.WeightedSums;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The mean of all batches from the coded rows of {@link Cyclic}, up to s of which may be anything.
 *
 * <p>Shapes: up to n rows of length d in, one out. Formula: the rows' products with a few random
 * vectors, drawn once the rows are there, tell which rows fit no others; a weighted sum of the rest
 * is the mean of the gradients of all n batches. Requirement: f ≤ s. Missing rows and such with a
 * non-finite value cost half as much as wrong ones: t and e of them are stood if t + 2e ≤ 2s. The
 * rows left out count as excluded.
 *
 * <p>The result differs from the clean run's by rounding, unlike a vote's: a few 1e-7 of a row's
 * length, more where wrong workers are neighbours (with n = 45 and five of them, 1e-5). A row that
 * is wrong by less than about 1e-6 of its length may pass. More than s colluders can make the rows
 * fit another result.
 *
 * <p>Guarantee: with at most s wrong rows, the output is the mean of the batches' gradients, up to
 * rounding.
 *
 * <p>Inputs are not modified. Parallel over blocks of columns, one call at a time. Cost: four
 * readings of n·d floats and 32·n·d operations in double, and one reading for the sum.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if the rows fit nothing.
 *
 * <p>Paper: Chen, Wang, Charles, Papailiopoulos 2018, DRACO: Byzantine-resilient Distributed
 * Training via Redundant Gradients, ICML.
 */
@Plugin(
    name = "decode",
    summary = "the mean of all batches from coded proposals; needs --assignment cyclic",
    paper = "Chen et al. 2018, DRACO, ICML")
@KeepsOutliers
public final class Decode implements Aggregator {
  private static final int VECTORS = 4;

  /** A row is taken for missing that is longer than the median by this factor. */
  private static final double OUTSIZED = 1e4;

  private final CyclicCode code;
  private final int workers;
  private final Seed seed;
  private final ReferenceProducts products = new ReferenceProducts();
  private float[] random = {};

  /**
   * @param copies of {@link Cyclic}, coded
   * @param cohort f ≤ s
   * @param seed of the random vectors, unknown to workers
   */
  public Decode(Copies copies, Cohort cohort, Seed seed) {
    if (copies.code().isEmpty()) {
      throw new IllegalArgumentException(
          "decode: workers send plain rows; give --assignment cyclic,s:2, for example");
    }
    int colluding = copies.perWorker() / 2;
    if (cohort.f() > colluding) {
      throw new IllegalArgumentException(
          "decode: stands s=%d Byzantine workers, got f=%d; give --assignment cyclic,s:%d"
              .formatted(colluding, cohort.f(), cohort.f()));
    }
    this.workers = copies.workers();
    this.code = new CyclicCode(workers, colluding);
    this.seed = seed;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    double[][] all = new double[VECTORS][workers];
    double[] lengths = products(proposals, all);
    BitSet missing = new BitSet();
    IntStream.range(0, workers).filter(i -> !Double.isFinite(lengths[i])).forEach(missing::set);
    BitSet wrong =
        code.wrong(all, missing)
            .or(() -> withoutOutsized(all, lengths, missing))
            .orElseThrow(() ->
                new NotEnoughProposalsException(
                    "decode: the rows fit nothing, with %d of %d missing"
                        .formatted(missing.cardinality(), workers)));
    double[] mix = code.mix(wrong);
    double[] weights = new double[proposals.count()];
    for (int i = 0; i < weights.length; i++) {
      weights[i] = mix[proposals.worker(i)];
      if (wrong.get(proposals.worker(i))) {
        proposals.exclude(i);
      }
    }
    WeightedSums.sum(weights, proposals.rows(), out);
  }

  /**
   * Works out the rows' products with random vectors.
   *
   * @param all gets them, by vector and worker
   * @return squared lengths of the rows by worker; infinite for a missing one
   */
  private double[] products(Proposals proposals, double[][] all) {
    double[] lengths = new double[workers];
    Arrays.fill(lengths, Double.POSITIVE_INFINITY);
    float[][] rows = proposals.rows();
    for (int v = 0; v < VECTORS; v++) {
      products.compute(rows, random(proposals, v));
      for (int i = 0; i < rows.length; i++) {
        all[v][proposals.worker(i)] = products.product(i);
        lengths[proposals.worker(i)] = products.squared(i);
      }
    }
    return lengths;
  }

  /** Uniform on [−1, 1). */
  private float[] random(Proposals proposals, int number) {
    random = Vectors.sized(random, proposals.dimension());
    SplittableRandom draws =
        seed.derive("step", proposals.step()).derive("vector", number).random();
    for (int k = 0; k < random.length; k++) {
      random[k] = draws.nextInt() * 0x1p-31f;
    }
    return random;
  }

  /** Beside a row that is far too long, double precision does not see the others. */
  private Optional<BitSet> withoutOutsized(double[][] all, double[] lengths, BitSet missing) {
    double[] sorted = Arrays.stream(lengths).sorted().toArray();
    double most = OUTSIZED * OUTSIZED * sorted[workers / 2];
    BitSet without = new BitSet();
    IntStream.range(0, workers).filter(i -> !(lengths[i] <= most)).forEach(without::set);
    return without.equals(missing) ? Optional.empty() : code.wrong(all, without);
  }
}
