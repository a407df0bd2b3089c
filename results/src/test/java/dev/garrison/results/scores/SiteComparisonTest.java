package dev.garrison.results.scores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class SiteComparisonTest {
  @Test
  void tinySitesWithoutAMistakeDoNotSetTheStandard() {
    assertEquals(
        0.9,
        SiteComparison.median(
            List.of(1, 1, 1, 2, 2, 50, 80), rows -> rows < 3 ? 1 : 0.9, rows -> rows));
  }

  @Test
  void oneHardExampleIsNoFindingButALabelInCentsIs() {
    assertFalse(SiteComparison.isFarAbove(5, 0.2, 1));
    assertTrue(SiteComparison.isFarAbove(5, 0.2, 20));
    assertTrue(SiteComparison.isFarAbove(1e5, 0.2, 1));
  }
}
