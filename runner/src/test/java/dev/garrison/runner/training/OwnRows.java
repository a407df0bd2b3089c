package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.experiments.ArrayDataset;
import dev.garrison.experiments.Dataset;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import java.util.Random;

/**
 * An application's rows: three separable classes, and an irrelevant column in the tens of
 * thousands.
 */
final class OwnRows {
  final float[][] x;
  final int[] y;

  OwnRows(int count, long seed) {
    Random random = new Random(seed);
    x = new float[count][4];
    y = new int[count];
    for (int row = 0; row < count; row++) {
      y[row] = 1 + row % 3;
      for (int k = 0; k < 3; k++) {
        x[row][k] = (float) random.nextGaussian() + (k == row % 3 ? 6 : 0);
      }
      x[row][3] = 20_000 * (float) random.nextGaussian();
    }
  }

  static RunConfigBuilder settings() {
    return RunConfig.builder()
        .workers(5)
        .declaredByzantine(1)
        .steps(40)
        .evaluateEvery(-1)
        .withoutFiles()
        .quiet();
  }

  static void assertRefused(String cause, Runnable action) {
    String message = assertThrows(UserException.class, action::run).getMessage();
    assertTrue(message.contains(cause) && message.lines().count() == 1, message);
  }

  ArrayDataset data() {
    return Dataset.of(x, y);
  }
}
