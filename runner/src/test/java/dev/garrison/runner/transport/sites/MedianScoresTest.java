package dev.garrison.runner.transport.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.WithheldLoss;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.experiments.Evaluation;
import dev.garrison.results.scores.ScoreLines;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.sites.federation.SiteScores;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

  private static SiteScores named(Map<String, Double> metrics) {
    return SiteScores.of(
            Evaluated.newBuilder().setLossWithheld(true).putAllMetrics(metrics).build())
        .orElseThrow();
  }

  @Test
  void aLiarAddsNoNameAndMovesNoMedianBeyondTheHonest() {
    Map<String, Double> medians =
        MedianScores.named(
            List.of(
                named(Map.of("auc", 0.7)),
                named(Map.of("auc", 0.8)),
                named(Map.of("auc", 1e308, "invented", 1.0))),
            1);
    assertEquals(" median-site-auc=0.8000", ScoreLines.pairs(medians));
  }

  @Test
  void aLiarAddsNoNameWhileTheOthersSendNoScores() {
    List<SiteScores> alone = List.of(named(Map.of("auc", 1.0)));
    assertEquals(Map.of(), MedianScores.named(alone, 1));
    assertEquals(Map.of("median-site-auc", 1.0), MedianScores.named(alone, 0));
  }

  @Test
  void namesAndValuesThatWouldSpoilAFileAreDropped() {
    Map<String, Double> metrics =
        new HashMap<>(Map.of("nan", Double.NaN, "huge", Double.POSITIVE_INFINITY, "mAP@0.5", 1.0));
    Stream.of("", "a:b", "a\tb", "a\n", "a dir=x", "=1+1", "-1", "<b>", "loss", "x".repeat(41))
        .forEach(name -> metrics.put(name, 1.0));
    assertEquals(Map.of("mAP@0.5", 1.0), named(metrics).metrics());
    IntStream.range(0, 100).forEach(k -> metrics.put("m" + k, 0.0));
    assertEquals(16, named(metrics).metrics().size());
  }

  @Test
  void withheldLossesAreNoDivergence() {
    Evaluation withheld = new Evaluation(WithheldLoss.DOUBLE, OptionalDouble.of(0.5));
    Evaluation median = MedianScores.of(List.of(withheld, withheld, of(9)), 0);
    assertTrue(WithheldLoss.is(median.loss()));
    assertEquals(OptionalDouble.of(0.5), median.accuracy());
    assertEquals(2, MedianScores.of(List.of(withheld, of(1), of(3)), 0).loss());
  }
}
