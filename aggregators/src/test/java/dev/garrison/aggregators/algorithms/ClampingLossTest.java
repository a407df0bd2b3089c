package dev.garrison.aggregators.algorithms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.space.Row;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClampingLossTest {
  @Test
  void aSampleOfLongRowsFindsTheWeightsThatOnlyOneWorkerChanges() {
    float[][] rows = new float[4][1 << 21];
    for (int i = 0; i < rows.length; i++) {
      for (int column = 0; column < rows[i].length; column += 8) {
        rows[i][column + i] = 4;
        rows[i][column + 7] = 3;
      }
    }
    ClampingLoss loss = ClampingLoss.of(Row.ofEach(rows), 1);
    // The sample has about 32,000 columns of each kind, so its error is near 0.002
    assertEquals(0.8, loss.removed(), 0.01);
    assertEquals(0.64, loss.unshared(), 0.01);
  }

  @Test
  void noiseIsRemovedButDoesNotCountAsUnshared() {
    SplittableRandom random = new SplittableRandom(1);
    float[][] rows = new float[3][5000];
    for (float[] row : rows) {
      for (int column = 0; column < row.length; column++) {
        row[column] = random.nextFloat(-1, 1);
      }
    }
    ClampingLoss loss = ClampingLoss.of(Row.ofEach(rows), 1);
    assertTrue(loss.removed() > 0.5 && loss.unshared() < 0.1, loss.toString());
  }
}
