package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

class DriftTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "drift,evaluations:2";
  }

  @Override
  boolean random() {
    return true;
  }

  @Override
  boolean drawsAtEachStep() {
    return false;
  }

  @Override
  boolean rowsDiffer() {
    return false;
  }

  @Test
  void pushesEveryCoordinateTheSameWayAtEveryStep() {
    assertFalse(goalSigns(0).contains(0));
    assertEquals(goalSigns(0), goalSigns(1000));
  }
}
