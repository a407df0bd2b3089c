package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LateAscentTest extends SteeredAttackContract {
  @Override
  String spec() {
    return "late-ascent,period:10,steps:8,evaluations:2";
  }

  @Test
  void byDefaultItAttacksInTheLastTwentyOf150Steps() {
    WaitingAttack attack = new LateAscent(150, OptionalInt.empty(), new Steering(1, false));
    assertEquals(
        LongStream.range(130, 150).boxed().toList(),
        LongStream.range(0, 150).filter(attack::actsAt).boxed().toList());
  }

  @Test
  void sendsTheHonestMeanUntilTheLastStepsAndThenOpposesIt() {
    assertEquals(List.of(0, 0, 0, 0), goalSigns(1));
    assertEquals(List.of(-1, -1, -1, -1), goalSigns(2));
    assertEquals(List.of(-1, -1, -1, -1), goalSigns(10));
  }
}
