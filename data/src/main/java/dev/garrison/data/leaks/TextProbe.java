package dev.garrison.data.leaks;

import com.google.common.primitives.Doubles;
import dev.garrison.data.sources.Ridge;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.sparse.TextHashing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Predicts a label from the words of one column, with a linear model that SGD fits to other rows.
 * Equal texts stay in one fold, since they rightly have equal labels. Not thread-safe.
 */
final class TextProbe {
  private static final int FOLDS = 5;
  private static final int EPOCHS = 8;

  /** Folds are added until they hold this many rows. */
  private static final int ENOUGH_ROWS = 1000;

  /** Bounds the time and memory: the words of all rows that are used, times the classes. */
  private static final long MAX_PRODUCTS = 10_000_000;

  /** The label of a row that was held out, and the answer for it. */
  record Answer(double label, double predicted) {}

  private record Example(SparseCell words, double label, int fold) {}

  private final boolean classifies;
  private final double[] biases;
  private final Map<Integer, double[]> weightsByBucket = new HashMap<>();

  private TextProbe(boolean classifies, int outputs) {
    this.classifies = classifies;
    biases = new double[outputs];
  }

  /** Cross-validates on those of some shuffled rows that have a text. */
  static List<Answer> answers(RawTable table, RawColumn column, int[] rows) {
    boolean classifies = table.label().isCategory();
    int outputs = classifies ? table.label().words().size() : 1;
    List<Example> examples = new ArrayList<>();
    long products = 0;
    for (int row : rows) {
      double digest = table.value(row, column);
      if (!Double.isNaN(digest) && products < MAX_PRODUCTS) {
        SparseCell words = column.texts().get(row);
        examples.add(new Example(words, table.value(row, table.label()), (int) (digest % FOLDS)));
        products += (long) words.indices().length * outputs;
      }
    }
    List<Answer> answers = new ArrayList<>();
    for (int fold = 0; fold < FOLDS && answers.size() < ENOUGH_ROWS; fold++) {
      int held = fold;
      Map<Boolean, List<Example>> byHeld =
          examples.stream().collect(Collectors.partitioningBy(example -> example.fold() == held));
      if (byHeld.get(false).isEmpty()) {
        break;
      }
      TextProbe model = new TextProbe(classifies, outputs);
      model.fit(byHeld.get(false));
      for (Example example : byHeld.get(true)) {
        answers.add(new Answer(example.label(), model.predict(example.words())));
      }
    }
    return answers;
  }

  private void fit(List<Example> examples) {
    if (!classifies) {
      biases[0] = examples.stream().mapToDouble(Example::label).average().orElseThrow();
    }
    // The inverse of one row's largest curvature
    double peakRate = (classifies ? 2.0 : 1.0) / (TextHashing.NORM * TextHashing.NORM + 1);
    for (int epoch = 0; epoch < EPOCHS; epoch++) {
      double rate = peakRate * (EPOCHS - epoch) / EPOCHS;
      for (Example example : examples) {
        double[] residuals = residuals(example);
        SparseCell words = example.words();
        Ridge.addScaled(biases, residuals, -rate);
        for (int k = 0; k < words.indices().length; k++) {
          Ridge.addScaled(weights(words.indices()[k]), residuals, -rate * words.values()[k]);
        }
      }
    }
  }

  /** Returns the gradient of the cross-entropy or the squared error by the outputs. */
  private double[] residuals(Example example) {
    double[] outputs = outputs(example.words());
    if (!classifies) {
      return new double[] {outputs[0] - example.label()};
    }
    double max = Doubles.max(outputs);
    Arrays.setAll(outputs, k -> StrictMath.exp(outputs[k] - max));
    double sum = DoubleStream.of(outputs).reduce(0, Double::sum);
    Arrays.setAll(outputs, k -> outputs[k] / sum);
    outputs[(int) example.label()]--;
    return outputs;
  }

  private double predict(SparseCell words) {
    double[] outputs = outputs(words);
    return classifies ? Doubles.indexOf(outputs, Doubles.max(outputs)) : outputs[0];
  }

  private double[] outputs(SparseCell words) {
    double[] outputs = biases.clone();
    for (int k = 0; k < words.indices().length; k++) {
      Ridge.addScaled(outputs, weights(words.indices()[k]), words.values()[k]);
    }
    return outputs;
  }

  private double[] weights(int bucket) {
    return weightsByBucket.computeIfAbsent(bucket, unused -> new double[biases.length]);
  }
}
