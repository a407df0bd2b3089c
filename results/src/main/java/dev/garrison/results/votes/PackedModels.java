package dev.garrison.results.votes;

import dev.garrison.core.ArrayLength;
import dev.garrison.experiments.ParameterBuffers;
import dev.garrison.experiments.Parameters;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An ensemble's models as one vector, which takes the place of the run's parameters. Each worker
 * has a 1, its parameters and its running averages. A failed model has only zeros, because a
 * checkpoint must be finite.
 */
public final class PackedModels {
  private PackedModels() {}

  /** The vector's length for models of so many values each. */
  public static int length(int workers, int values) {
    return ArrayLength.of(
        () -> "%d models of %d values are too large for an ensemble".formatted(workers, values),
        workers,
        values + 1L);
  }

  /** Returns the position of a worker's first parameter, for models of so many values each. */
  public static int start(int worker, int values) {
    return worker * (values + 1) + 1;
  }

  /** Writes one worker's part. */
  public static void write(
      ParameterBuffers.Filling packed,
      int worker,
      boolean failed,
      float[] parameters,
      float[] averages) {
    long at = worker * (1L + parameters.length + averages.length);
    for (float[] part : List.of(new float[] {1}, parameters, averages)) {
      if (part.length > 0) {
        packed.write(at, failed ? new float[part.length] : part, part.length);
      }
      at += part.length;
    }
  }

  /** A worker's parameters and then its running averages; empty if its model has failed. */
  public static Optional<float[]> read(Parameters packed, int worker, int workers) {
    float[] part = new float[packed.dimension() / workers];
    packed.read((long) worker * part.length, part, part.length);
    return part[0] == 0 ? Optional.empty() : Optional.of(Arrays.copyOfRange(part, 1, part.length));
  }
}
