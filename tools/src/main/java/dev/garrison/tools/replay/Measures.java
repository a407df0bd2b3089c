package dev.garrison.tools.replay;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ObjectArrays;
import com.google.common.collect.Sets;
import com.google.common.math.LongMath;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.runner.records.RecordedStep;
import java.util.stream.IntStream;

/**
 * How well an aggregate F stands for the honest rows, whose mean is μ. NaN where a measure has no
 * meaning.
 *
 * @param distance ‖F − μ‖
 * @param relative that over ‖μ‖
 * @param angle between F and μ, in degrees
 * @param kappa ‖F − μ‖² over the honest rows' mean ‖x − μ‖²: the robustness coefficient of Allouah
 *     et al. 2023
 * @param worstKappa its maximum over all sets of n − f finite rows; NaN if there are more than
 *     100,000
 * @param recall share of the Byzantine rows that were excluded
 * @param falseAlarms share of the honest rows that were
 */
record Measures(
    double distance,
    double relative,
    double angle,
    double kappa,
    double worstKappa,
    double recall,
    double falseAlarms) {
  static final ImmutableList<String> NAMES =
      ImmutableList.of(
          "distance", "relative", "angle", "kappa", "kappa-worst", "recall", "false-alarms");
  private static final int MOST_SETS = 100_000;

  double[] values() {
    return new double[] {distance, relative, angle, kappa, worstKappa, recall, falseAlarms};
  }

  /** Measures a step that has an honest row, after the defence has run over it. */
  static Measures of(RecordedStep step, float[] aggregate, int f) {
    Proposals all = step.proposals();
    int n = all.count();
    int[] honest =
        IntStream.range(0, n).filter(i -> step.honest().contains(all.worker(i))).toArray();
    double wronged =
        (double) IntStream.of(all.excludedWorkers()).filter(step.honest()::contains).count();
    double recall = (all.excludedWorkers().length - wronged) / (n - honest.length);
    if (!Vectors.allFinite(aggregate)) {
      double far = Double.POSITIVE_INFINITY;
      return new Measures(far, far, Double.NaN, far, far, recall, wronged / honest.length);
    }
    float[] mean = new float[aggregate.length];
    RowMeans.mean(IntStream.of(honest).mapToObj(all::row).toArray(float[][]::new), mean);
    RowGram two = new RowGram();
    two.compute(new float[][] {mean, aggregate});
    RowGram gram = new RowGram();
    gram.compute(ObjectArrays.concat(all.rows(), aggregate), mean);
    int[] finite = IntStream.range(0, n).filter(i -> Double.isFinite(gram.get(i, i))).toArray();
    int size = n - f;
    double worst =
        size < 1 || size > finite.length || LongMath.binomial(finite.length, size) > MOST_SETS
            ? Double.NaN
            : Sets.combinations(ImmutableSet.copyOf(Ints.asList(finite)), size).stream()
                .mapToDouble(set -> kappa(gram, Ints.toArray(set), n))
                .max()
                .orElseThrow();
    double distance = Math.sqrt(gram.get(n, n));
    if (distance < 1e-6 * Math.sqrt(two.get(0, 0))) {
      // The honest mean itself, summed in another order
      return new Measures(0, 0, 0, 0, worst, recall, wronged / honest.length);
    }
    double angle =
        two.get(0, 0) == 0 || two.get(1, 1) == 0
            ? Double.NaN
            : Math.toDegrees(Math.acos(Doubles.constrainToRange(two.cosine(0, 1), -1, 1)));
    return new Measures(
        distance,
        distance / Math.sqrt(two.get(0, 0)),
        angle,
        kappa(gram, honest, n),
        worst,
        recall,
        wronged / honest.length);
  }

  private static double kappa(RowGram gram, int[] set, int aggregate) {
    double squares = 0;
    double along = 0;
    double mean = 0;
    for (int i : set) {
      squares += gram.get(i, i) / set.length;
      along += gram.get(i, aggregate) / set.length;
      for (int j : set) {
        mean += gram.get(i, j) / set.length / set.length;
      }
    }
    double error = gram.get(aggregate, aggregate) - 2 * along + mean;
    return error <= 0 ? 0 : error / Math.max(0, squares - mean);
  }
}
