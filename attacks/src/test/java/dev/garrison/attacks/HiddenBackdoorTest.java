package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenBackdoorTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "hidden-backdoor,columns:(2=9),target:1,last:8,evaluations:2";
  }

  @Test
  void followsWhatTheTriggerAddsWithinItsWindow() {
    assertEquals(List.of(1, 1, -1, 1), goalSigns(7));
    assertEquals(List.of(0, 0, 0, 0), goalSigns(8));
  }
}
