package dev.garrison.experiments.internal.calibration;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Fits a model's output bias to a site's training examples, so that each class's mean probability
 * is its share there. Unlike the logarithms of the shares, a fit allows for inputs that already
 * explain why the site's shares are unusual. Thread-safe.
 */
@Internal
public final class BiasFit {
  /** The classes share this many examples equally, since every evaluation needs a fit. */
  private static final int MAX_ROWS = 8192;

  /** The penalty on the squared shift, which keeps it finite for a class that the site lacks. */
  private static final double RIDGE = 0.1;

  /** The lowest logit that counts, relative to an example's highest, so that no odds are zero. */
  private static final double MIN_LOGIT = -60;

  private static final int MAX_SWEEPS = 100;
  private static final double TOLERANCE = 1e-4;

  private final OutputBias bias;
  private final Dataset sample;

  /** For each class, the number of examples that a sampled one stands for. */
  private final double[] weights;

  /** Takes evenly spaced examples of each class. */
  public BiasFit(OutputBias bias, Dataset train) {
    this.bias = bias;
    weights = new double[train.shape().classes()];
    Map<Integer, List<Integer>> byClass =
        IntStream.range(0, train.size())
            .boxed()
            .collect(Collectors.groupingBy(row -> (int) train.target(row)));
    IntStream.Builder rows = IntStream.builder();
    byClass.forEach(
        (k, members) -> {
          int taken =
              train.size() <= MAX_ROWS
                  ? members.size()
                  : Ints.constrainToRange(MAX_ROWS / byClass.size(), 1, members.size());
          weights[k] = (double) members.size() / taken;
          IntStream.range(0, taken).forEach(i -> rows.add(members.get((int) (i * weights[k]))));
        });
    sample = train.subset(rows.build().sorted().toArray());
  }

  /**
   * Returns the shift with the lowest penalized log loss. Examples with non-finite logits are
   * skipped.
   */
  public BiasShift of(Replica replica, Parameters model, int batchSize) {
    int classes = weights.length;
    List<float[]> odds = new ArrayList<>();
    IntStream.Builder labels = IntStream.builder();
    replica.evaluate(
        model,
        sample,
        batchSize,
        (batch, outputs) -> {
          for (int i = 0; i < batch.size(); i++) {
            float[] row = Arrays.copyOfRange(outputs, i * classes, (i + 1) * classes);
            double max = Floats.max(row);
            if (Double.isFinite(max)) {
              for (int k = 0; k < classes; k++) {
                row[k] = (float) StrictMath.exp(Math.max(MIN_LOGIT, row[k] - max));
              }
              odds.add(row);
              labels.add((int) batch.targets()[i]);
            }
          }
        });
    return bias.shift(solve(odds, labels.build().toArray()));
  }

  private double[] solve(List<float[]> odds, int[] labels) {
    double[] shift = new double[weights.length];
    double change = Double.POSITIVE_INFINITY;
    for (int sweeps = 0; sweeps < MAX_SWEEPS && change > TOLERANCE; sweeps++) {
      change = sweep(odds, labels, shift);
      // A common amount changes only the penalty, which is lowest at a mean of zero
      double mean = Arrays.stream(shift).reduce(0, Double::sum) / shift.length;
      Arrays.setAll(shift, k -> shift[k] - mean);
    }
    return shift;
  }

  /** Makes a Newton step of at most 1 for each class in turn, and returns the longest. */
  private double sweep(List<float[]> odds, int[] labels, double[] shift) {
    double[] factors = Arrays.stream(shift).map(StrictMath::exp).toArray();
    double[] sums = new double[labels.length];
    for (int i = 0; i < sums.length; i++) {
      for (int k = 0; k < shift.length; k++) {
        sums[i] += odds.get(i)[k] * factors[k];
      }
    }
    double longest = 0;
    for (int k = 0; k < shift.length; k++) {
      double slope = RIDGE * shift[k];
      double curvature = RIDGE;
      for (int i = 0; i < sums.length; i++) {
        double p = odds.get(i)[k] * factors[k] / sums[i];
        slope += weights[labels[i]] * (labels[i] == k ? p - 1 : p);
        curvature += weights[labels[i]] * p * (1 - p);
      }
      double step = Doubles.constrainToRange(-slope / curvature, -1, 1);
      shift[k] += step;
      longest = Math.max(longest, Math.abs(step));
      double growth = factors[k] * StrictMath.expm1(step);
      for (int i = 0; i < sums.length; i++) {
        sums[i] += odds.get(i)[k] * growth;
      }
    }
    return longest;
  }
}
