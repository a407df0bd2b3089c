package dev.garrison.aggregators.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class HessianEstimateTest {
  /** With s and y along the first axis, B is y·s / s·s times the identity. */
  @Test
  void keepsTheProductsOfAVectorUntilItIsForgotten() {
    HessianEstimate estimate = new HessianEstimate();
    float[] y = {2, 0};
    List<float[]> pairs = List.of(new float[] {1, 0}, y);
    float[] v = {0, 1};
    float[] out = new float[2];
    estimate.multiply(pairs, v, out);
    assertArrayEquals(new float[] {0, 2}, out);

    y[0] = 4;
    estimate.multiply(pairs, v, out);
    assertEquals(2, out[1], "the history was read again");

    estimate.forget(y);
    estimate.multiply(pairs, v, out);
    assertArrayEquals(new float[] {0, 4}, out);
  }
}
