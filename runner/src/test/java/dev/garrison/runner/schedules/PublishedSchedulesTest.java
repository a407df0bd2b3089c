package dev.garrison.runner.schedules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PublishedSchedulesTest {
  @Test
  void milestonesCountFromTheirOwnStep() {
    LearningRate rate = new Milestones(8, 0.5, "2-4");
    assertEquals(List.of(8f, 8f, 4f, 4f, 2f), LongStream.range(0, 5).mapToObj(rate::at).toList());
  }

  @Test
  void inverseTimeFallsSmoothlyOrInStairs() {
    assertEquals(2.4f, new InverseTime(6, 2, false).at(3));
    assertEquals(3f, new InverseTime(6, 2, true).at(3));
  }
}
