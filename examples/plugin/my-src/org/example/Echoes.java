package org.example;

import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.bundled.DatasetExperiment;
import dev.garrison.experiments.bundled.Options;
import java.util.Random;

/** Noisy signals with a pulse and its echo. The class is the delay between the two. */
@Plugin(name = "echoes", summary = "the delay of an echo in a noisy signal")
public final class Echoes extends DatasetExperiment {
  private static final int LENGTH = 24;

  public Echoes(@ArgGroup Options options, PluginRegistry registry) {
    super(options, registry, signals(2000), new DilatedNet());
  }

  private static Dataset signals(int count) {
    // Every process of a run must make the same examples
    Random random = new Random(1);
    float[][] x = new float[count][LENGTH];
    int[] delays = new int[count];
    for (int row = 0; row < count; row++) {
      for (int time = 0; time < LENGTH; time++) {
        x[row][time] = 0.3f * (float) random.nextGaussian();
      }
      delays[row] = 2 + 2 * random.nextInt(3);
      int start = random.nextInt(LENGTH - delays[row]);
      x[row][start] += 3;
      x[row][start + delays[row]] += 2;
    }
    return Dataset.of(x, delays).unscaled();
  }
}
