package dev.garrison.runner.diagnostics;

import com.google.common.math.StatsAccumulator;
import com.google.common.primitives.Floats;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** Measures the mean probability that a classifier gives its answers to the test examples. */
final class Confidence {
  private Confidence() {}

  /** Returns empty if the test examples are elsewhere, or the parameters are several models. */
  static OptionalDouble of(TrainerParts parts, Parameters model) {
    Dataset test = parts.experiment().test();
    if (test.access() == ExampleAccess.ABSENT || test.size() == 0 || parts.ensemble().isPresent()) {
      return OptionalDouble.empty();
    }
    int classes = test.shape().classes();
    StatsAccumulator confidence = new StatsAccumulator();
    parts
        .replica()
        .evaluate(
            model,
            test,
            parts.experiment().evalBatchSize(),
            (batch, logits) -> {
              for (int from = 0; from < logits.length; from += classes) {
                confidence.add(topProbability(Arrays.copyOfRange(logits, from, from + classes)));
              }
            });
    return OptionalDouble.of(confidence.mean());
  }

  private static double topProbability(float[] logits) {
    float top = Floats.max(logits);
    return 1
        / IntStream.range(0, logits.length).mapToDouble(k -> StrictMath.exp(logits[k] - top)).sum();
  }
}
