package dev.garrison.runner.training;

import dev.garrison.core.Batch;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.schema.Label;
import dev.garrison.runner.internal.DurableFiles;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a model says of each test example, as CSV: its number, what is right, and the class with the
 * greatest output, or the value of a regression. One thread.
 */
final class Predictions {
  private final BufferedWriter out;
  private final Label label;
  private long row;

  private Predictions(BufferedWriter out, Label label) {
    this.out = out;
    this.label = label;
  }

  /** Replaces a file; it is complete, or what it was. */
  static void write(Path file, Experiment experiment, Replica replica, Parameters model) {
    Path temporary = DurableFiles.temporary(file.toAbsolutePath());
    try {
      Files.createDirectories(temporary.getParent());
      try (BufferedWriter out = Files.newBufferedWriter(temporary)) {
        Predictions all = new Predictions(out, experiment.schema().label());
        out.write("example,target,predicted\n");
        replica.evaluate(model, experiment.test(), experiment.evalBatchSize(), all::add);
      }
      DurableFiles.publish(temporary, file.toAbsolutePath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      delete(temporary);
    }
  }

  private static void delete(Path temporary) {
    try {
      Files.deleteIfExists(temporary);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void add(Batch batch, float[] outputs) {
    float[] targets = batch.targets();
    int width = outputs.length / targets.length;
    try {
      for (int i = 0; i < targets.length; i++) {
        out.write(row++ + ",");
        out.write(
            label instanceof Label.Value value
                ? Prediction.inUnits(targets[i], value.scaling())
                    + ","
                    + Prediction.inUnits(outputs[i * width], value.scaling())
                : (int) targets[i] + "," + greatest(outputs, i * width, width));
        out.write('\n');
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first of the greatest. */
  private static int greatest(float[] outputs, int from, int width) {
    int best = 0;
    for (int k = 1; k < width; k++) {
      best = outputs[from + k] > outputs[from + best] ? k : best;
    }
    return best;
  }
}
