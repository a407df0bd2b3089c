package dev.garrison.runner.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.results.scores.ClassScores;
import dev.garrison.results.scores.Diagnostics;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scores;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FitDiagnosisTest {
  @ParameterizedTest
  @CsvSource({
    "0.42, 0.44, ",
    "0.05, 0.90, OVERFIT",
    "0.60, 0.60, UNDERFIT",
    // A high test loss alone can come from a few unusual rows
    "0.47, 0.58, "
  })
  void theLossesOfAModelThatIsRightFourTimesInFive(
      double training, double test, FitDiagnosis expected) {
    Scores scores =
        new Scores(
            1000,
            "a",
            Map.of(
                Metric.LOSS.key(),
                test,
                Metric.ACCURACY.key(),
                0.8,
                Metric.ACCURACY.baselineKey(),
                0.5),
            List.of(
                new ClassScores.Score("a", 500, 500, 400),
                new ClassScores.Score("b", 500, 500, 400)),
            new Diagnostics(List.of(), List.of(), List.of()));

    assertEquals(Optional.ofNullable(expected), FitDiagnosis.of(training, scores));
  }
}
