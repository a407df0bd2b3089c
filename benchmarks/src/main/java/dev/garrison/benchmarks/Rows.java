package dev.garrison.benchmarks;

import com.google.common.io.MoreFiles;
import dev.garrison.core.files.Durable;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Rows to aggregate: bell-shaped values around zero, always the same ones. */
final class Rows {
  private Rows() {}

  static float[][] random(int n, int d) {
    SplittableRandom random = new SplittableRandom(20261120);
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        row[c] = (float) (random.nextDouble() + random.nextDouble() + random.nextDouble() - 1.5);
      }
    }
    return rows;
  }

  /** Fails if the kernels in use are not of this kind. */
  static void checkKernel(String implementation, String kind) {
    if (!implementation.startsWith(kind)) {
      throw new IllegalStateException("expected " + kind + " kernels, got " + implementation);
    }
  }

  /** Writes row after row, as big-endian floats. */
  static void write(float[][] rows, Path file) throws IOException {
    MoreFiles.createParentDirectories(file);
    Path temporary = Durable.temporary(file);
    try {
      try (DataOutputStream out =
          new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(temporary)))) {
        for (float[] row : rows) {
          for (float value : row) {
            out.writeFloat(value);
          }
        }
      }
      Durable.publish(temporary, file);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
