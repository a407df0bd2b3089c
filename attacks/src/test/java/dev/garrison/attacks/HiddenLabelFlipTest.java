package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenLabelFlipTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "hidden-label-flip,evaluations:2";
  }

  @Test
  void followsTheGradientOfTheWrongLabel() {
    assertEquals(List.of(-1, -1, -1, -1), goalSigns(0));
  }
}
