package dev.garrison.experiments.inference;

import dev.garrison.core.UserException;
import java.util.List;

/** The rows of a Java array. Not thread-safe. */
final class RowExamples implements Examples {
  private final float[][] rows;
  private final ExampleEncoder encoder;
  private int next;

  RowExamples(float[][] rows, ExampleEncoder encoder) {
    this.rows = rows;
    this.encoder = encoder;
  }

  @Override
  public int read(float[] inputs, int maxRows) {
    int count = Math.min(maxRows, rows.length - next);
    for (int slot = 0; slot < count; slot++, next++) {
      try {
        float[] encoded = encoder.encode(rows[next], List.of(rows[next].length));
        System.arraycopy(encoded, 0, inputs, slot * encoded.length, encoded.length);
      } catch (UserException e) {
        throw new UserException("rows[%d]: %s".formatted(next, e.getMessage()), e);
      }
    }
    return count;
  }
}
