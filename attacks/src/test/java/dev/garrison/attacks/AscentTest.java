package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.Proposals;
import org.junit.jupiter.api.Test;

class AscentTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "ascent,evaluations:5";
  }

  @Test
  void opposesTheFadingSumOfHonestMeansAndOutlivesABrokenOne() {
    Ascent attack = new Ascent(new Steering(20, false));
    attack.nextGoal(Proposals.of(new float[] {Float.NaN, 1}));
    attack.nextGoal(Proposals.of(new float[] {5, 0}, new float[] {15, 0}));
    assertArrayEquals(
        new float[] {-8, -2}, attack.nextGoal(Proposals.of(new float[] {-1, 2})).values());
  }
}
