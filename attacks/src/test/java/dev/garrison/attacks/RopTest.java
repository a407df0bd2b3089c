package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class RopTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "rop";
  }

  @Test
  void pushesSidewaysFromTheLastAggregate() {
    Rop attack = (Rop) AttackPlugins.create("rop,z:0.5");
    attack.applied(new float[] {0, 1, 1});
    Rop resumed = (Rop) AttackPlugins.create("reloc,z:0.5");
    resumed.restore(attack.state());
    assertArrayEquals(
        new float[] {-.492343f, 1.013772f, 1.086074f},
        Views.forged(resumed, new float[][] {{2, 0, 1}}),
        2e-6f);
  }

  @Test
  void takesTheFirstAxisWhereTheOnesWillNotDo() {
    assertArrayEquals(
        new float[] {-.707107f, .707107f},
        Views.forged(AttackPlugins.create("rop,z:1"), new float[][] {{3, 3}}),
        2e-6f);
    assertArrayEquals(
        new float[] {-1, 0},
        Views.forged(AttackPlugins.create("rop,z:1"), new float[][] {{0, 0}}),
        2e-6f);
  }
}
