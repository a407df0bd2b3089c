package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class LateResonanceTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "late-resonance,period:10,steps:8,evaluations:2";
  }

  @Test
  void growsTheOutputLayerUntilTheLastStepsOfEachPeriod() {
    assertEquals(List.of(0, 0, -1, 1), goalSigns(1));
    assertEquals(List.of(-1, -1, -1, -1), goalSigns(2));
    assertEquals(List.of(0, 0, -1, 1), goalSigns(10));
  }
}
