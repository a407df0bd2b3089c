package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class LasaAttackTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "lasa-attack";
  }

  @Test
  void opposesTheMeanAtTheMedianNorm() {
    // The first coordinate is always smallest; z = 1.281552, and the norms are 5
    float[] row = {1, -2, 2, 4};
    assertArrayEquals(
        new float[] {-2.391840f, 2.799544f, -2.391840f, -2.391840f},
        Views.forged(AttackPlugins.create("lasa,large:0.25"), new float[][] {row, row, row, row}),
        2e-5f);
  }
}
