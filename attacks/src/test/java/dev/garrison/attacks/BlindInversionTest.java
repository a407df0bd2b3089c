package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class BlindInversionTest extends LocalAttackContract {
  @Override
  String spec() {
    return "blind-inversion";
  }

  @Test
  void sendsTheOppositeOfItsOwnGradient() {
    float[] proposal = {1, -2.5f, 0, Float.NaN, Float.POSITIVE_INFINITY};
    assertTrue(attack().tamper(0, proposal));
    assertArrayEquals(new float[] {-1, 2.5f, -0f, Float.NaN, Float.NEGATIVE_INFINITY}, proposal);
  }

  @Test
  void isCalledBlindToo() {
    assertInstanceOf(BlindInversion.class, AttackPlugins.create("blind"));
  }

  @Test
  void aFactorLengthensTheProposal() {
    float[] proposal = {1, -2.5f};
    new BlindInversion(100).tamper(0, proposal);
    assertArrayEquals(new float[] {-100, 250}, proposal);
  }
}
