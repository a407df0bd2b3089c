package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class SparseTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "sparse";
  }

  @Test
  void isBoldOnTheMaskOnly() {
    // μ = (-9, 2, 4), σ = (1, 0, 4)
    assertArrayEquals(
        new float[] {-9.3f, 2, -2},
        Views.forged(AttackPlugins.create("sparse,z:0.3"), new float[][] {{-8, 2, 0}, {-10, 2, 8}}),
        2e-6f);
    assertArrayEquals(
        new float[] {-7.5f, 2, 2.8f},
        Views.forged(
            AttackPlugins.create("sparse,z:0.3,mask:mean,sign:mean"),
            new float[][] {{-8, 2, 0}, {-10, 2, 8}}),
        2e-6f);
  }

  @Test
  void theFenceLimitsTheDeviationInTheMask() {
    // The quartiles of σ are 2.25 and 4.75, so the fence is 8.5
    assertArrayEquals(
        new float[] {-1, -2, -3, -17, -4, -5},
        Views.forged(
            AttackPlugins.create("sparse,z:1,scale:2,fence:iqr"),
            new float[][] {{1, 2, 3, 99, 4, 5}, {-1, -2, -3, -99, -4, -5}}));
  }
}
