package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class EdgeCaseTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "edge-case";
  }

  @Test
  void goesBeyondTheFarthestRow() {
    assertArrayEquals(
        new float[] {8.5f, 1},
        Views.forged(attack(), new float[][] {{0, 1}, {8, 1}, {1, 1}}),
        2e-6f);
  }
}
