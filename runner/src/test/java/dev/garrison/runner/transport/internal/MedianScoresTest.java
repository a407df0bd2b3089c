package dev.garrison.runner.transport.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.garrison.experiments.Evaluation;
import dev.garrison.runner.transport.Evaluator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class MedianScoresTest {
  private static Evaluation of(double... losses) {
    return MedianScores.of(
        DoubleStream.of(losses)
            .mapToObj(loss -> new Evaluation(loss, OptionalDouble.empty()))
            .toList(),
        1);
  }

  @Test
  void onlyMoreThanFSitesCanDeclareADivergence() {
    assertEquals(2, of(1, 2, 1e300).loss());
    assertEquals(1, of(1, Double.NaN).loss());
    assertEquals(Double.POSITIVE_INFINITY, of(1, Double.NaN, Double.NEGATIVE_INFINITY).loss());
    assertFalse(Evaluator.isScored(of(Double.NaN)));
  }

  @Test
  void oneSiteCannotGiveARegressionAnAccuracy() {
    assertEquals(
        of(1), MedianScores.of(List.of(of(1), of(1), new Evaluation(1, OptionalDouble.of(1))), 1));
  }
}
