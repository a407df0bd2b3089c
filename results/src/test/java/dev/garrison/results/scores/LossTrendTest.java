package dev.garrison.results.scores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossTrendTest {
  private static LossTrend of(int steps, IntToDoubleFunction loss) {
    LossTrend trend = new LossTrend();
    IntStream.range(0, steps).mapToDouble(loss).forEach(trend::step);
    return trend;
  }

  @Test
  void aFallingLossIsNotedUntilTheTestLossRises() {
    // The last two quarters have the means 1.375 and 1.125
    LossTrend trend = of(1024, step -> 2 - step / 1024.0);
    trend.step(Double.NaN);
    trend.evaluated(1);
    assertTrue(trend.note(true).orElseThrow().contains("by 18%"));
    assertTrue(trend.note(true).orElseThrow().contains("more steps or a larger --lr may"));
    assertTrue(trend.note(false).orElseThrow().contains("more steps may"));
    trend.evaluated(1.1);
    assertEquals(Optional.empty(), trend.note(true));
  }

  @Test
  void noiseATinyLossAndAFewStepsAreNoTrend() {
    SplittableRandom random = new SplittableRandom(1);
    for (int run = 0; run < 20; run++) {
      assertEquals(Optional.empty(), of(300, step -> random.nextDouble()).note(true));
    }
    assertEquals(Optional.empty(), of(1000, step -> Math.exp(-step / 50.0)).note(true));
    assertEquals(Optional.empty(), of(20, step -> 30 - step).note(true));
  }
}
