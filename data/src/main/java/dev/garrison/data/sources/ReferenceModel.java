package dev.garrison.data.sources;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Scaling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Predicts each source's labels from the rows of other sources. It is a ridge regression and not
 * the run's model, so that the findings are known before training, and have the same bits on every
 * machine and for every seed. Not thread-safe.
 */
final class ReferenceModel {
  private static final int MAX_FOLDS = 6;

  /** Larger sources are sampled, so that a fit reads about this many rows. */
  private static final int MAX_ROWS = 20_000;

  /** The penalties on the inputs and on the hinges, among which the folds choose. */
  private static final double[][] PENALTIES = {
    {1, 3}, {10, 30}, {3, 1000}, {100, 300}, {300, 10_000}
  };

  /** A source's mean counts as at most this many rows. */
  private static final double ROWS_PER_MEAN = 10;

  private final Dataset data;
  private final ReferenceFeatures features;
  private final int[][] rows;
  private final int outputs;

  /** For each row, the latest fit that has not seen its source. */
  private final double[][][] modelOfRow;

  private final List<Integer> trustedRows = new ArrayList<>();

  ReferenceModel(Dataset data, int[][] rowsBySource, Map<Integer, Scaling> rescaled) {
    this.data = data;
    modelOfRow = new double[data.size()][][];
    features = new ReferenceFeatures(data, rescaled);
    rows = rowsBySource;
    outputs = Math.max(1, data.shape().classes());
  }

  /**
   * Fits the model anew, and returns the statistics of every source.
   *
   * @param trusted selects the sources to learn from
   * @param maxWeight the number of rows that a larger source counts as
   */
  List<LabelStatistics> predict(IntPredicate trusted, double maxWeight) {
    long[] weights = new long[rows.length];
    Arrays.setAll(
        weights,
        source -> trusted.test(source) ? (long) Math.min(maxWeight, rows[source].length) : 0);
    int count =
        Ints.constrainToRange(
            (int) LongStream.of(weights).filter(weight -> weight > 0).count(), 1, MAX_FOLDS);
    int[] folds = SourcePacking.bySize(weights, count);
    List<Ridge> sums =
        Stream.generate(() -> new Ridge(features.count(), outputs)).limit(count).toList();
    long total = Math.max(1, LongStream.of(weights).sum());
    trustedRows.clear();
    for (int source = 0; source < rows.length; source++) {
      int[] sample = sample(rows[source], (weights[source] * MAX_ROWS + total - 1) / total);
      if (sample.length > 0) {
        trustedRows.addAll(Ints.asList(sample));
        add(sums.get(folds[source]), sample, (double) weights[source]);
      }
    }
    List<double[][]> models = fit(sums);
    for (int source = 0; source < rows.length; source++) {
      for (int row : rows[source]) {
        modelOfRow[row] = models.get(folds[source] < 0 ? count : folds[source]);
      }
    }
    return Stream.of(rows).map(this::statistics).toList();
  }

  /**
   * Adds a source as under a random intercept, so that its base rate is not blamed on its inputs.
   */
  private void add(Ridge sum, int[] sample, double weight) {
    double[] meanFeatures = new double[features.count()];
    double[] meanTargets = new double[outputs];
    for (int row : sample) {
      double[] values = features.of(read(row));
      double[] targets = targets(row);
      sum.add(values, targets, weight / sample.length);
      Ridge.addScaled(meanFeatures, values, 1.0 / sample.length);
      Ridge.addScaled(meanTargets, targets, 1.0 / sample.length);
    }
    sum.add(meanFeatures, meanTargets, -weight * weight / (weight + ROWS_PER_MEAN));
  }

  /**
   * Returns at most so many of the rows. They are drawn, since a file may be sorted or periodic.
   */
  static int[] sample(int[] rows, long limit) {
    if (rows.length <= limit) {
      return rows;
    }
    int[] order = rows.clone();
    Draws.shuffle(order, new Seed(rows.length).random());
    return Arrays.copyOf(order, (int) limit);
  }

  /** Returns the model without each fold, and then that of all folds. */
  private List<double[][]> fit(List<Ridge> folds) {
    List<Ridge> others = new ArrayList<>();
    for (int without = 0; without <= folds.size(); without++) {
      Ridge sum = new Ridge(features.count(), outputs);
      for (int fold = 0; fold < folds.size(); fold++) {
        if (fold != without) {
          sum.add(folds.get(fold));
        }
      }
      others.add(sum);
    }
    return Stream.of(PENALTIES)
        .map(penalty ->
            others.stream()
                .map(sum -> sum.solve(k -> k == 0 ? 1e-3 : penalty[features.isHinge(k) ? 1 : 0]))
                .toList())
        .min(Comparator.comparingDouble(models -> error(folds, models)))
        .orElseThrow();
  }

  private static double error(List<Ridge> folds, List<double[][]> models) {
    double error = 0;
    for (int fold = 0; fold < folds.size(); fold++) {
      error += folds.get(fold).error(models.get(fold));
    }
    return error;
  }

  /** Returns the rows of the latest fit, among which no source has a large share. */
  int[] trustedRows() {
    return Ints.toArray(trustedRows);
  }

  /** Returns a row, which is valid until the next call. */
  Batch read(int row) {
    return features.read(row);
  }

  double[] targets(int row) {
    return features.targets(data.target(row));
  }

  /** Returns the unbounded predictions for a row, or for an edited copy of it. */
  double[] outputs(int row, Batch example) {
    double[] values = features.of(example);
    double[] predicted = new double[outputs];
    Arrays.setAll(predicted, k -> Ridge.dot(modelOfRow[row][k], values));
    return predicted;
  }

  /** Makes classes' outputs probabilities, in place. */
  private double[] bounded(double[] predicted) {
    if (outputs > 1) {
      Arrays.setAll(predicted, k -> Doubles.constrainToRange(predicted[k], 0, 1));
    }
    return predicted;
  }

  double[] residuals(Batch example, double[] predicted) {
    double[] residuals = features.targets(example.targets()[0]);
    Ridge.addScaled(residuals, bounded(predicted), -1);
    return residuals;
  }

  /** Returns the absolute error of a value, or the Brier score of a class. */
  static double loss(double[] residuals) {
    return residuals.length == 1 ? Math.abs(residuals[0]) : Ridge.dot(residuals, residuals);
  }

  double lossOf(int row) {
    Batch example = read(row);
    return loss(residuals(example, outputs(row, example)));
  }

  LabelStatistics statistics(int[] own) {
    LabelStatistics.Builder statistics = new LabelStatistics.Builder(outputs);
    for (int row : own) {
      statistics.add(features.label(data.target(row)), bounded(outputs(row, read(row))));
    }
    return statistics.build();
  }
}
