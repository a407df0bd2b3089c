package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Seed;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MeasuredStepsTest {
  private final MeasuredSteps steps = new MeasuredSteps(new Seed(0), 1_000_000);

  @Test
  void fewStepsAreDrawnAndNoPeriodEscapes() {
    long[] drawn =
        LongStream.rangeClosed(1_025, 33_024).filter(step -> steps.next(step, 0)).toArray();
    assertEquals(1000, drawn.length);
    LongStream.rangeClosed(2, 64)
        .forEach(period ->
            assertEquals(
                period, LongStream.of(drawn).map(step -> step % period).distinct().count()));
  }

  @Test
  void aStepThatWrecksTheAggregateIsAlwaysMeasured() {
    long skipped =
        LongStream.range(1_000, 2_000)
            .filter(step -> !steps.next(step, 1))
            .findFirst()
            .orElseThrow();
    assertTrue(steps.next(skipped, 3));
    assertFalse(steps.next(skipped, 3));
    assertTrue(steps.next(skipped, Double.NaN));
  }

  @Test
  void everyWindowIsMeasured() {
    assertEquals(
        LongStream.rangeClosed(1, 2048).mapToObj(StepWindow::of).distinct().toList(),
        LongStream.rangeClosed(1, 2048)
            .filter(step -> steps.next(step, 0))
            .mapToObj(StepWindow::of)
            .distinct()
            .toList());
  }
}
