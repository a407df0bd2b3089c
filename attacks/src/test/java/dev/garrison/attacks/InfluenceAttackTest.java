package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.Batch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfluenceAttackTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "influence,evaluations:5";
  }

  /** A loss with the curvatures 3.8 and 0.2, under the toy's rate of 0.1. */
  private static final class Valley extends ToyModel {
    private final float momentum;
    private final boolean looksAhead;

    Valley(float momentum, boolean looksAhead) {
      this.momentum = momentum;
      this.looksAhead = looksAhead;
      resize(2);
    }

    @Override
    public float gradient(float[] at, Batch batch, float[] out) {
      out[0] = 3.8f * at[0];
      out[1] = 0.2f * at[1];
      return 1;
    }

    @Override
    public float workerMomentum() {
      return momentum;
    }

    @Override
    public boolean workersLookAhead() {
      return looksAhead;
    }
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0.9, false", "0.9, true"})
  void pushesUphillInProportionToTheInverseOfTheDampedCurvature(float momentum, boolean ahead) {
    // One evaluation, so that the row lies along the goal from the honest mean (1, 1)
    InfluenceAttack attack =
        new InfluenceAttack(new Valley(momentum, ahead), new Steering(1, true));
    Cohort cohort = new Cohort(3, 1);
    float[][] forged = new float[1][2];
    for (int step = 0; step < 400; step++) {
      Proposals honest = new Proposals(step, new int[] {0, 1}, new float[][] {{0, 0}, {2, 2}});
      attack.forge(Views.of(honest, cohort, defence(cohort)), forged);
    }
    // The goal is −(1 / (3.8 + 0.2), 1 / (0.2 + 0.2)), and the row is 0.9·√2 along it
    double length = 0.9 * Math.sqrt(2) / Math.sqrt(101);
    // The ghost has settled up to the rounding of floats
    assertEquals(1 - length, forged[0][0], 1e-4);
    assertEquals(1 - 10 * length, forged[0][1], 1e-4);
  }
}
