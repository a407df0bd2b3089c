package dev.garrison.runner.schedules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrapezoidTest {
  /** A few roundings of a float near 1. */
  private static final double ROUNDING = 1e-6;

  @Test
  void holdsItsRateAndFallsToZeroAtEachEnd() {
    LearningRate rate = new Trapezoid(2, "10-20");
    double[] expected = {
      2, 2, 2, 2, 2, 2, 2, 1.5, 1, 0.5, 2, 2, 2, 1.75, 1.5, 1.25, 1, 0.75, 0.5, 0.25, 0
    };
    for (int step = 0; step < expected.length; step++) {
      assertEquals(expected[step], rate.at(step), ROUNDING, "step " + step);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 5, 12, 150, 2001})
  void itsRatesCanHaveTheMeanOne(long steps) {
    LearningRate rate = new Trapezoid(Trapezoid.ofMeanOne(steps), Long.toString(steps));
    assertEquals(
        1, LongStream.range(0, steps).mapToDouble(rate::at).average().orElseThrow(), ROUNDING);
  }
}
