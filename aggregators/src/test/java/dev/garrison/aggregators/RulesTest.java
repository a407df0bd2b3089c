package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class RulesTest {
  @Test
  void buildsByNameOrClassWithDefaults() {
    float[][] rows = Rows.parse("1; 2; 3; 6; 100");
    assertArrayEquals(new float[] {2}, Rules.of("multi-krum,m:1", 5, 1).aggregate(rows));
    assertArrayEquals(new float[] {3}, Rules.of(Median.class, 5, 1).aggregate(rows));
    assertArrayEquals(new float[] {1.8f}, Rules.of("clipping average", 5, 1).aggregate(rows));
  }

  @Test
  void refusesMoreByzantineWorkersThanWorkers() {
    assertEquals(
        "needs f <= n, got n=3, f=9",
        assertThrows(IllegalArgumentException.class, () -> new Cohort(3, 9)).getMessage());
  }
}
