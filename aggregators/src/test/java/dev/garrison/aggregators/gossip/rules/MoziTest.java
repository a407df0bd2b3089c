package dev.garrison.aggregators.gossip.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.gossip.Neighbourhood;
import org.junit.jupiter.api.Test;

class MoziTest {
  private static float mixed(Mozi.Fallback fallback) {
    Neighbourhood seen =
        new Neighbourhood(
            0,
            0,
            new float[1],
            new int[] {1, 2},
            new float[][] {{8}, {2}},
            new double[] {0.25, 0.25},
            0);
    Mozi rule = new Mozi(1, 0.5, fallback, false, 0);
    float[] out = new float[1];
    rule.mix(seen, 0.1, rule.candidates(seen), new double[] {0.9, 0.5}, out);
    return out[0];
  }

  @Test
  void theFallbackCountsWhereNoModelIsGoodEnough() {
    assertEquals(4, mixed(Mozi.Fallback.BEST));
    assertEquals(1, mixed(Mozi.Fallback.NEAREST));
  }
}
