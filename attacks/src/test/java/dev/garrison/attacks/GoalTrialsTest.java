package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Clipping;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.Winsorize;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.space.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoalTrialsTest {
  private static final int D = ColumnBlocks.COLUMNS + 75;
  private static final Cohort COHORT = new Cohort(7, 2);

  private static double[] progress(float[][] honest, Aggregator defence) {
    AdversaryView view = Views.of(Proposals.of(honest), COHORT, defence);
    GoalShapes shapes = new GoalShapes();
    shapes.prepare(Proposals.of(honest[0], honest[1], honest[2]), Row.of(honest[3]));
    // The last two overflow the distances, and the row itself
    double[] strengths = {0.4, 2, 1e25, 1e40};

    List<GoalTrials.Candidate> candidates = new ArrayList<>();
    for (double strength : strengths) {
      for (GoalShapes.Shape shape : GoalShapes.Shape.values()) {
        candidates.add(new GoalTrials.Candidate(shape, strength));
      }
    }
    double[] progress =
        new GoalTrials(view, shapes, Row.of(new float[D]), Row.of(new float[D]))
            .progress(candidates);
    assertEquals(progress.length, view.defence().runs());
    return progress;
  }

  @ParameterizedTest
  @CsvSource({
    "caf,false,0",
    "caf,true,0",
    "caf,false,NaN",
    "caf,true,Infinity",
    "krum,false,0",
    "multi-krum,true,0",
    "smea,false,0",
    "mda,false,0"
  })
  @Tag("gate")
  void projectedTrialsAgreeWithRunsOfTheWholeDefence(String rule, boolean winsorized, float value) {
    assertAgreement(winsorized ? List.of(new Winsorize(COHORT)) : List.of(), rule, value);
  }

  @ParameterizedTest
  @CsvSource({"1,0", "67.5,0", "500,0", "1,NaN"})
  void theyAlsoAgreeAfterClipping(double threshold, float value) {
    assertAgreement(List.of(new Clipping(threshold), new Winsorize(COHORT)), "caf", value);
  }

  private static void assertAgreement(List<PreAggregator> before, String rule, float value) {
    SplittableRandom random = new SplittableRandom(1);
    float[][] honest = new float[5][D];
    for (float[] row : honest) {
      for (int c = 0; c < D; c++) {
        row[c] = (float) (0.3 + random.nextGaussian());
      }
    }
    honest[4][9] = value;
    Aggregator defence = new Pipeline(before, Rules.of(rule, 7, 2));
    assertTrue(new KnownDefence(defence).projected().isPresent());
    // A lambda hides which rule it is
    double[] expected = progress(honest, (rows, out) -> defence.aggregate(rows, out));
    double[] found = progress(honest, defence);
    for (int k = 0; k < found.length; k++) {
      // The rounding of sums in float
      assertEquals(expected[k], found[k], 1e-6 * Math.abs(expected[k]));
    }
  }
}
