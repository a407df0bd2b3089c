package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkAscentTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "shrink-ascent,evaluations:2";
  }

  @Test
  void alsoOpposesTheHonestMean() {
    assertEquals(List.of(-1, -1, 1, -1), goalSigns(0));
  }
}
