package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.Caution;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The median at most coordinates, the first row's value at the others.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: per coordinate, independently, the median of
 * the values with probability p, else the value of the row of the lowest worker id present.
 *
 * <p>Requirement: n ≥ 2f + 2. It is as trustworthy as that first worker: a Byzantine one sets about
 * (1 − p)·d coordinates as it likes. Non-finite values are ignored at their coordinate, where the
 * first row's is not finite the median is taken; without a finite value the result is 0. Ties do
 * not matter. No row is excluded.
 *
 * <p>Guarantee: none if the first worker is hostile. Otherwise, each coordinate lies between the
 * least and the greatest honest value.
 *
 * <p>Inputs are not modified; parallel over blocks of columns, one call at a time. The choices are
 * a function of the seed, the step and the block of columns. Cost: that of the median and a draw
 * per coordinate, one reading of (n + 1)·d floats.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few rows came; {@link
 * IllegalArgumentException} if p is not a probability, or {@code out} does not fit or is a row.
 *
 * <p>Paper: Guerraoui, Guirguis, Plassmann, Ragot, Rouault, Garfield: System Support for Byzantine
 * Machine Learning, DSN 2021.
 */
@Plugin(
    name = "condense",
    summary = "the median at most coordinates, the first proposal's value at the others",
    paper = "Guerraoui et al. 2021, Garfield: System Support for Byzantine Machine Learning, DSN")
@Requires(perF = 2, plus = 2)
@Caution(
    "It trusts the worker with the lowest id. If that one is Byzantine, it sets a share"
        + " 1 - p of the coordinates at will, which is enough to ruin the model.")
@NeedsDenseRows
@Traits(Traits.Trait.REFUSES_SPARSE_ROWS)
public final class Condense implements Aggregator {
  private final SortingStep step;
  private final double p;
  private final Seed seed;

  /**
   * @param cohort n ≥ 2f + 2
   * @param p probability of the median
   * @param seed of the choices
   */
  public Condense(
      Cohort cohort,
      @Arg(name = "p", value = "0.9", min = 0, max = 1, help = "probability of the median")
          double p,
      Seed seed) {
    this.step = new SortingStep(Condense.class, cohort, ColumnStatistic.MEDIAN);
    this.p = p;
    this.seed = seed;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    step.aggregate(proposals, Row.of(out));
    proposals.weigh(() -> expectedInfluence(proposals));
    float[] first = proposals.row(0);
    ColumnBlocks.forEach(
        out.length,
        (from, to, block) -> {
          SplittableRandom random = seed.derive("condense", proposals.step(), block).random();
          for (int k = from; k < to; k++) {
            if (random.nextDouble() >= p && Float.isFinite(first[k])) {
              out[k] = first[k];
            }
          }
        });
  }

  private double[] expectedInfluence(Proposals proposals) {
    double[] ofMedian = step.influence(proposals);
    double[] weights = Arrays.stream(ofMedian).map(weight -> p * weight).toArray();
    if (Vectors.allFinite(proposals.row(0))) {
      weights[0] += (1 - p) * Arrays.stream(ofMedian).sum();
    }
    return weights;
  }
}
