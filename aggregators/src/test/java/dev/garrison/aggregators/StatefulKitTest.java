package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Stateful;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The kit passes a rule with state that has no oracle, no hash and no switch. */
class StatefulKitTest extends AggregatorContract {
  StatefulKitTest() {
    super("median", "n >= 2f + 1", Smoothed::new);
  }

  @Test
  void aFailureNamesItsSwitch() {
    AggregatorContract average =
        new AggregatorContract(
            "average", "n >= 1", cohort -> Rules.of("average", cohort.n(), cohort.f())) {};
    AssertionError failure =
        assertThrows(
            AssertionError.class, () -> average.staysNearTheHonestMeanWhateverFRowsDo(1, 9));
    assertTrue(failure.getMessage().contains("override isRobust() to return false"));
  }

  @Test
  void aRuleOfTheClassPathIsBuiltByName() {
    assertEquals(
        6,
        Rules.of("nnm own-first-row,factor:3", 3, 0).aggregate(new float[][] {{1}, {2}, {3}})[0],
        1e-5);
  }

  private static final class Smoothed implements Aggregator, Stateful {
    private final Aggregator median;
    private float[] previous = {};

    Smoothed(Cohort cohort) {
      median = new Median(cohort, Weights.equal());
    }

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      median.aggregate(proposals, out);
      for (int j = 0; j < out.length; j++) {
        out[j] = out[j] / 2 + (previous.length == 0 ? 0 : previous[j] / 2);
      }
      previous = out.clone();
    }

    @Override
    public Map<String, float[]> state() {
      return Map.of("previous", previous);
    }

    @Override
    public void restore(Map<String, float[]> state) {
      previous = state.get("previous");
    }
  }
}
