package dev.garrison.data.sources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.ImmutableDoubleArray;
import java.util.stream.DoubleStream;

/**
 * Compares one source's labels with the predictions of a model that has not seen its rows. A class
 * counts as a one-hot vector, and variances are summed over the classes.
 *
 * @param modeRows how many rows have the source's commonest label
 * @param offset for a regression, the mean label less the mean prediction
 * @param meanPrediction for each class, or of the one real label
 * @param confusion for classes, the rows of each label and likeliest class
 */
record LabelStatistics(
    long rows,
    long modeRows,
    double labelVariance,
    double predictionVariance,
    double covariance,
    double offset,
    ImmutableDoubleArray meanPrediction,
    Multiset<Pair> confusion) {
  /** A row's label, and the class that the model finds likeliest. */
  record Pair(int label, int predicted) {}

  /** Variances below this one come from rounding. */
  private static final double MIN_VARIANCE = 1e-12;

  /**
   * Returns the correlation of labels and predictions, which a source's base rate does not move.
   */
  public double agreement() {
    return labelVariance < MIN_VARIANCE || predictionVariance < MIN_VARIANCE
        ? 0
        : covariance / Math.sqrt(labelVariance * predictionVariance);
  }

  /** Returns the rows that the agreement is worth, which are few if nearly all labels are equal. */
  long effectiveRows() {
    return Math.min(rows, 3 * (rows - modeRows));
  }

  /** Returns the rows of each class. */
  Multiset<Integer> labels() {
    Multiset<Integer> labels = TreeMultiset.create();
    confusion.forEachEntry((pair, count) -> labels.add(pair.label(), count));
    return labels;
  }

  /** Sums up one source's rows. Not thread-safe. */
  static final class Builder {
    private final double[] labels;
    private final double[] predictions;
    private final Multiset<Double> values = HashMultiset.create();
    private final Multiset<Pair> confusion = LinkedHashMultiset.create();
    private double labelSquares;
    private double predictionSquares;
    private double products;

    /** Takes the number of classes, or 1 for a regression. */
    public Builder(int outputs) {
      labels = new double[outputs];
      predictions = new double[outputs];
    }

    /** Adds a class with the probabilities of all classes, or a value with its prediction. */
    public void add(double label, double[] predicted) {
      int slot = labels.length > 1 ? (int) label : 0;
      double value = labels.length > 1 ? 1 : label;
      values.add(label);
      labels[slot] += value;
      labelSquares += value * value;
      products += value * predicted[slot];
      for (int k = 0; k < predicted.length; k++) {
        predictions[k] += predicted[k];
        predictionSquares += predicted[k] * predicted[k];
      }
      if (labels.length > 1) {
        confusion.add(new Pair(slot, Doubles.indexOf(predicted, Doubles.max(predicted))));
      }
    }

    /** Returns the statistics, which are zeros if there was no row. */
    public LabelStatistics build() {
      double n = Math.max(1, values.size());
      return new LabelStatistics(
          values.size(),
          values.entrySet().stream().mapToInt(Multiset.Entry::getCount).max().orElse(0),
          Math.max(0, labelSquares / n - Ridge.dot(labels, labels) / (n * n)),
          Math.max(0, predictionSquares / n - Ridge.dot(predictions, predictions) / (n * n)),
          products / n - Ridge.dot(labels, predictions) / (n * n),
          (labels[0] - predictions[0]) / n,
          ImmutableDoubleArray.copyOf(DoubleStream.of(predictions).map(sum -> sum / n)),
          ImmutableMultiset.copyOf(confusion));
    }
  }
}
