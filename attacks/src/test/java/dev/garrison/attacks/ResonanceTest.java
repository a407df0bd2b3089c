package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import org.junit.jupiter.api.Test;

class ResonanceTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "resonance,evaluations:5";
  }

  @Test
  void movesAModelFarBeyondTheBiasThatTheMedianAllows() {
    // The honest gradients of x²/2 are x − 1 and x + 1, so a steady pull ends at a distance of 1
    Resonance attack = new Resonance(new Steering(20, true));
    Aggregator median = Rules.of("median", 3, 1);
    float x = 0.1f;
    float momentum = 0;
    float farthest = 0;
    for (int step = 0; step < 200; step++) {
      momentum = 0.9f * momentum + 0.1f * x;
      float[][] rows = {{momentum - 1}, {momentum + 1}, {0}};
      attack.forge(
          Views.of(Proposals.of(rows[0], rows[1]), new Cohort(3, 1), median),
          new float[][] {rows[2]});
      x -= median.aggregate(rows)[0];
      farthest = Math.max(farthest, Math.abs(x));
    }
    assertTrue(farthest > 5, "reached " + farthest);
  }
}
