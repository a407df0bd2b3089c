package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "shrink,evaluations:2";
  }

  @Test
  void followsTheOutputLayerAlone() {
    assertEquals(List.of(0, 0, 1, -1), goalSigns(0));
  }
}
