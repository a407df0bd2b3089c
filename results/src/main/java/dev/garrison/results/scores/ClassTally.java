package dev.garrison.results.scores;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.garrison.experiments.Evaluation;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Collects a classifier's outputs. Of equal outputs, the first class wins. */
final class ClassTally implements Tally {
  /** With more probabilities than this, none are kept, and there is no AUC or average precision. */
  static final long MOST_PROBABILITIES = 5_000_000;

  private static final int CURVES = 6;

  private final List<String> names;
  private final long[] examples;
  private final long[] predicted;
  private final long[] correct;

  /** By actual × classes + predicted. */
  private final Multiset<Long> mistakes = HashMultiset.create();

  /** The classes whose probabilities are kept. */
  private final int[] ranked;

  private final float[][] probabilities;
  private final int[] labels;
  private final float[] row;
  private int rows;
  private boolean finite = true;

  /**
   * Prepares for exactly {@code size} examples. Of two classes, only the positive one is ranked.
   */
  ClassTally(List<String> names, int positive, int size) {
    this.names = names;
    int classes = names.size();
    examples = new long[classes];
    predicted = new long[classes];
    correct = new long[classes];
    row = new float[classes];
    boolean fits = (long) size * classes <= MOST_PROBABILITIES;
    ranked =
        IntStream.range(0, classes).filter(k -> fits && (classes > 2 || k == positive)).toArray();
    probabilities = new float[ranked.length][size];
    labels = new int[fits ? size : 0];
  }

  @Override
  public void add(float[] targets, float[] outputs) {
    int classes = names.size();
    for (int i = 0; i < targets.length; i++) {
      int from = i * classes;
      int best = 0;
      for (int k = 0; k < classes; k++) {
        best = outputs[from + k] > outputs[from + best] ? k : best;
        finite &= !Float.isNaN(outputs[from + k]);
      }
      finite &= Float.isFinite(outputs[from + best]);
      int actual = (int) targets[i];
      examples[actual]++;
      predicted[best]++;
      if (best == actual) {
        correct[best]++;
      } else {
        mistakes.add((long) actual * classes + best);
      }
      if (ranked.length > 0) {
        labels[rows] = actual;
        keepSoftmax(outputs, from);
      }
      rows++;
    }
  }

  private void keepSoftmax(float[] outputs, int from) {
    Softmax.of(outputs, from, row);
    for (int j = 0; j < ranked.length; j++) {
      probabilities[j][rows] = row[ranked[j]];
    }
  }

  @Override
  public Scores scores(Evaluation evaluation) {
    ScoresBuilder scores = new ScoresBuilder(rows).evaluation(evaluation);
    if (!finite) {
      return scores.build();
    }
    scores.classes(
        IntStream.range(0, names.size())
            .mapToObj(
                k -> new ClassScores.Score(names.get(k), examples[k], predicted[k], correct[k]))
            .toList());
    List<Ranking> rankings =
        IntStream.range(0, ranked.length)
            .filter(j -> examples[ranked[j]] > 0 && examples[ranked[j]] < rows)
            .mapToObj(j -> Ranking.of(names.get(ranked[j]), ranked[j], labels, probabilities[j]))
            .sorted(Comparator.comparingDouble(Ranking::averagePrecision))
            .toList();
    if (!rankings.isEmpty()) {
      scores.put(Metric.AUC, mean(rankings, Ranking::auc), 0.5);
      scores.put(
          Metric.AVERAGE_PRECISION,
          mean(rankings, Ranking::averagePrecision),
          mean(rankings, Ranking::share));
    }
    return scores.build(
        new Diagnostics(confusions(), rankings.stream().limit(CURVES).toList(), List.of()));
  }

  private static double mean(List<Ranking> rankings, ToDoubleFunction<Ranking> score) {
    return rankings.stream().mapToDouble(score).average().orElseThrow();
  }

  private List<Diagnostics.Confusion> confusions() {
    int classes = names.size();
    return mistakes.elementSet().stream()
        .sorted(
            Comparator.<Long>comparingInt(cell -> -mistakes.count(cell))
                .thenComparingLong(cell -> cell))
        .limit(classes <= Diagnostics.MATRIX_CLASSES ? Long.MAX_VALUE : Diagnostics.MATRIX_CLASSES)
        .map(cell ->
            new Diagnostics.Confusion(
                (int) (cell / classes), (int) (cell % classes), mistakes.count(cell)))
        .toList();
  }
}
