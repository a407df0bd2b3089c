package dev.garrison.runner.training;

import dev.garrison.runner.internal.ClassScores;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Counts the examples and predictions of each class during one evaluation. One thread at a time.
 */
final class ClassCounts {
  private final long step;
  private final long[] examples;
  private final long[] predicted;
  private final long[] correct;

  ClassCounts(long step, int classes) {
    this.step = step;
    examples = new long[classes];
    predicted = new long[classes];
    correct = new long[classes];
  }

  long step() {
    return step;
  }

  /** Adds a batch, with an output per target and class. Of equal outputs, the first class wins. */
  void add(float[] targets, float[] outputs) {
    int classes = examples.length;
    for (int i = 0; i < targets.length; i++) {
      int best = 0;
      for (int k = 1; k < classes; k++) {
        best = outputs[i * classes + k] > outputs[i * classes + best] ? k : best;
      }
      examples[(int) targets[i]]++;
      predicted[best]++;
      correct[best] += best == (int) targets[i] ? 1 : 0;
    }
  }

  /** The counts so far. A class without a name gets its number. */
  ClassScores scores(List<String> names) {
    return new ClassScores(
        step,
        IntStream.range(0, examples.length)
            .mapToObj(
                k ->
                    new ClassScores.Score(
                        k < names.size() ? names.get(k) : Integer.toString(k),
                        examples[k],
                        predicted[k],
                        correct[k]))
            .toList());
  }
}
