package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClippingRadiusTest {
  @ParameterizedTest
  @ValueSource(strings = {"centered-clipping,tau:auto", "scc,tau:auto,size:5"})
  void liarsCannotInflateOrShrinkTheAutomaticRadius(String spec) {
    // The radius is 5, the farthest honest row: (1 + 2 + 5 − 5 − 5) / 5
    for (float lie : new float[] {-6, -1e6f, -1e30f}) {
      assertEquals(-0.4, aggregate(spec, 1, 2, 5, lie, lie), 1e-6);
    }
    // It is 1, the nearest honest row: (1 + 1 + 1) / 5
    assertEquals(0.6, aggregate(spec, 1, 2, 5, 0, 0), 1e-6);
    assertEquals(0, aggregate(spec, 0, 0, 0, 9, 9), 0);
  }

  private static float aggregate(String spec, float... values) {
    float[][] rows = new float[values.length][];
    Arrays.setAll(rows, i -> new float[] {values[i]});
    return Rules.of(spec, 5, 2).aggregate(rows)[0];
  }
}
