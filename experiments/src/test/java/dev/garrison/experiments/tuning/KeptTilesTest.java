package dev.garrison.experiments.tuning;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class KeptTilesTest {
  @Test
  void largeLayersShareOneBudget() {
    KeptTiles tiles = new KeptTiles(true);
    assertTrue(tiles.tryKeep(10 << 20));
    assertFalse(tiles.tryKeep(7 << 20));
    assertTrue(tiles.tryKeep(6 << 20));
  }

  /** The bits of stored runs may depend on this border. */
  @Test
  void smallLayersNeedNoBudget() {
    KeptTiles tiles = new KeptTiles(false);
    assertTrue(tiles.tryKeep(300_000));
    assertFalse(tiles.tryKeep(300_001));
  }
}
