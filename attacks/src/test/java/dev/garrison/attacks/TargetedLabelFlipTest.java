package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.Batch;
import dev.garrison.testing.Outcome;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TargetedLabelFlipTest extends LocalAttackContract {
  @Override
  String spec() {
    return "targeted-label-flip,source:1,target:3";
  }

  @Test
  void turnsTwosIntoSevens() {
    TargetedAttack attack = (TargetedAttack) AttackPlugins.create("targeted-label-flip");
    Batch batch = new Batch(AttackPlugins.CLASSES, 4);
    System.arraycopy(new float[] {2, 7, 0, 2}, 0, batch.targets(), 0, 4);
    attack.poison(0, batch);
    assertArrayEquals(new float[] {7, 7, 0, 7}, batch.targets());
    assertEquals(7, attack.target());
    assertArrayEquals(new int[] {2}, IntStream.range(0, 10).filter(attack::aimsAt).toArray());
  }

  @Test
  void agreesWithTheOracle() {
    for (int data = 0; data < 20; data++) {
      Outcome honest = run(new LocalAttack() {}, 0, data);
      Outcome flipped = run(attack(), 0, data);
      assertEquals(
          honest.targets().stream().map(label -> label == 1 ? 3f : label).toList(),
          flipped.targets());
      assertEquals(honest.inputs(), flipped.inputs());
      assertEquals(honest.proposal(), flipped.proposal());
    }
  }

  @Test
  void refusesEqualClasses() {
    AttackPlugins.assertRefused(
        "targeted-label-flip,target:2",
        "targeted-label-flip: source and target are both 2; name two classes");
  }
}
