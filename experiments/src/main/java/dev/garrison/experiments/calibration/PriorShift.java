package dev.garrison.experiments.calibration;

import com.google.common.primitives.Doubles;
import dev.garrison.data.votes.ClaimedCounts;
import dev.garrison.experiments.SoftBalance;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Computes the amounts that undo class balancing when they are added to a model's logits. */
public final class PriorShift {
  private PriorShift() {}

  /**
   * Returns the logarithm of each class's share of the examples, over its share in training.
   *
   * <p>Each share is clamped between the (f+1)-th lowest and the (f+1)-th highest of the workers'
   * own. So whatever f workers claim, it lies between those of two honest workers. A class that at
   * most f workers have gets no shift, since nothing is known of it.
   *
   * @param counts each worker's number of examples of each class
   * @param f the number of workers whose counts may be false; lowered to under half of them
   * @param uniform whether the model takes all classes as equally common even if workers lack some,
   *     as the logit offset makes it do
   */
  public static double[] of(List<int[]> counts, int f, boolean uniform) {
    int liars = liars(counts, f);
    long[] sizes = counts.stream().mapToLong(PriorShift::total).toArray();
    long cap = ClaimedCounts.cap(sizes, liars);
    long[] weights = LongStream.of(sizes).map(size -> Math.min(size, cap)).toArray();
    double[] actual = shares(counts.stream().map(PriorShift::toDoubles).toList(), weights, liars);
    double[] drawn =
        equallyWeighted(
            counts, own -> IntStream.of(own).mapToDouble(Integer::signum).toArray(), liars);
    return IntStream.range(0, actual.length)
        .mapToDouble(k ->
            actual[k] == 0
                ? 0
                : StrictMath.log(uniform ? actual[k] * actual.length : actual[k] / drawn[k]))
        .toArray();
  }

  /**
   * Returns the same for soft balancing. Its offsets make all classes equally common, but they
   * credit a worker with a small share of each class that it lacks. The model takes such a class to
   * be rarer by the ratio of its share in the batches to that in the offsets.
   */
  public static double[] ofSoft(List<int[]> counts, int f) {
    int liars = liars(counts, f);
    double[] drawn =
        equallyWeighted(counts, own -> toDoubles(SoftBalance.turns(own, own.length)), liars);
    double[] credited = equallyWeighted(counts, SoftBalance::offsetShares, liars);
    double[] shift = of(counts, f, true);
    for (int k = 0; k < shift.length; k++) {
      if (drawn[k] > 0) {
        shift[k] += StrictMath.log(credited[k] / drawn[k]);
      }
    }
    return shift;
  }

  /**
   * Returns the shift to the shares of a trusted sample. Each class gets one more example, since it
   * may lack some.
   */
  public static double[] ofSample(int[] counts) {
    return of(List.of(IntStream.of(counts).map(count -> count + 1).toArray()), 0, true);
  }

  private static int liars(List<int[]> counts, int f) {
    return Math.min(f, (counts.size() - 1) / 2);
  }

  private static double[] toDoubles(int[] counts) {
    return IntStream.of(counts).asDoubleStream().toArray();
  }

  private static double[] equallyWeighted(
      List<int[]> counts, Function<int[], double[]> amounts, int f) {
    long[] weights = new long[counts.size()];
    Arrays.fill(weights, 1);
    return shares(counts.stream().map(amounts).toList(), weights, f);
  }

  private static double[] shares(List<double[]> amounts, long[] weights, int f) {
    double[] sizes =
        amounts.stream().mapToDouble(own -> Math.max(1, DoubleStream.of(own).sum())).toArray();
    long totalWeight = LongStream.of(weights).sum();
    double[] shares = new double[amounts.get(0).length];
    double[] own = new double[sizes.length];
    for (int k = 0; k < shares.length; k++) {
      double mean = 0;
      for (int worker = 0; worker < own.length; worker++) {
        own[worker] = amounts.get(worker)[k] / sizes[worker];
        mean += own[worker] * weights[worker] / totalWeight;
      }
      Arrays.sort(own);
      shares[k] = Doubles.constrainToRange(mean, own[f], own[own.length - 1 - f]);
    }
    return shares;
  }

  /**
   * Returns the number of examples, but at least 1, so that a claim of none divides nothing by
   * zero.
   */
  private static long total(int[] counts) {
    return Math.max(1, IntStream.of(counts).asLongStream().sum());
  }
}
