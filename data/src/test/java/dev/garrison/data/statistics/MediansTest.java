package dev.garrison.data.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.math.Quantiles;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MediansTest {
  @Test
  void itEqualsThatOfGuava() {
    for (int count = 1; count < 20; count++) {
      double[] values = new Random(count).doubles(count).toArray();
      assertEquals(Quantiles.median().compute(values), Medians.of(DoubleStream.of(values)));
    }
    assertEquals(Double.NaN, Medians.of(DoubleStream.of(1, Double.NaN, 2)));
  }

  /** Selection would take minutes. */
  @Test
  @Timeout(60)
  void aMillionEqualValuesAreQuick() {
    assertEquals(3, Medians.of(DoubleStream.generate(() -> 3).limit(1_000_000)));
  }
}
