package dev.garrison.experiments.inference;

import dev.garrison.core.UserException;
import dev.garrison.experiments.npz.NpyArray;
import dev.garrison.experiments.npz.NpzFile;
import java.nio.file.Path;

/** The rows of a NumPy array. One thread. */
final class ArrayExamples implements Examples {
  private final Path path;
  private final ExampleEncoder encoder;
  private final NpzFile file;
  private final NpyArray array;
  private final float[] raw;
  private long next;

  ArrayExamples(Path path, ExampleEncoder encoder) {
    this.path = path;
    this.encoder = encoder;
    file = NpzFile.open(path);
    try {
      array = file.inputs();
      raw = new float[array.rowSize()];
    } catch (RuntimeException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public int read(float[] inputs, int maxRows) {
    int rows = (int) Math.min(maxRows, array.rows() - next);
    for (int row = 0; row < rows; row++) {
      array.read(raw, 0);
      next++;
      try {
        float[] encoded = encoder.encode(raw, array.rowShape());
        System.arraycopy(encoded, 0, inputs, row * encoded.length, encoded.length);
      } catch (UserException e) {
        throw new UserException("%s: example %d: %s".formatted(path, next, e.getMessage()), e);
      }
    }
    return rows;
  }

  @Override
  public void close() {
    file.close();
  }
}
