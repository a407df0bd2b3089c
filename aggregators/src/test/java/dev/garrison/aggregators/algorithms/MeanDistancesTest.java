package dev.garrison.aggregators.algorithms;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class MeanDistancesTest {
  private static final double[] WEIGHTS = {0.5, 0.25, 0.25};

  private static Distances onALine(double... points) {
    return (i, j) -> Math.pow(points[i] - points[j], 2);
  }

  @Test
  void areThoseToTheWeightedMean() {
    // The mean is 3
    assertArrayEquals(
        new double[] {9, 1, 25}, MeanDistances.squared(onALine(0, 4, 8), WEIGHTS, 0).orElseThrow());
    assertArrayEquals(
        new double[] {9, 4, 25}, MeanDistances.squared(onALine(0, 4, 8), WEIGHTS, 2).orElseThrow());
  }

  @Test
  void areRefusedWhereTheDigitsCancel() {
    assertTrue(MeanDistances.squared(onALine(0.01, -8, 8), WEIGHTS, 0).isEmpty());
    assertTrue(MeanDistances.squared(onALine(0.01, -8, 8), WEIGHTS, 1).isPresent());
    assertTrue(MeanDistances.squared(onALine(0, 4, 1e200), WEIGHTS, 1).isEmpty());
  }
}
