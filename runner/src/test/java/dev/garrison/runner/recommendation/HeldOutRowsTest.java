package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class HeldOutRowsTest {
  @Test
  void sharesThatHaveTheRareClassAreScoredBeforeLargerOnes() {
    HeldOutRows common = new HeldOutRows(List.of(0), 1, 300);
    HeldOutRows oneRare = new HeldOutRows(List.of(1), 2, 4);
    HeldOutRows fiveRare = new HeldOutRows(List.of(2), 2, 18);
    assertEquals(
        List.of(fiveRare, oneRare),
        HeldOutRows.mostTelling(List.of(common, common, oneRare, fiveRare), 2, 100));
  }

  @Test
  void sharesThatAreLargeEnoughKeepTheirOrder() {
    List<HeldOutRows> all =
        List.of(new HeldOutRows(List.of(0), 2, 200), new HeldOutRows(List.of(1), 2, 300));
    assertEquals(all, HeldOutRows.mostTelling(all, 2, 100));
  }
}
