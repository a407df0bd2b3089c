package org.example;

import dev.garrison.experiments.Dataset;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.training.TrainedRun;
import dev.garrison.runner.training.Training;
import java.nio.file.Path;
import java.util.Random;

/** Learns which invented readings of a machine mean wear, saves the model, and predicts. */
public final class App {
  public static void main(String[] args) {
    Random random = new Random(1);
    float[][] x = new float[1000][];
    String[] y = new String[x.length];
    for (int row = 0; row < x.length; row++) {
      x[row] = new float[] {random.nextFloat(), 20_000 * random.nextFloat()};
      y[row] = x[row][0] * x[row][1] > 5_000 ? "worn" : "sound";
    }

    RunConfigBuilder settings =
        RunConfig.builder()
            .data(Dataset.of(x, y))
            .model("mlp")
            .workers(7)
            .declaredByzantine(1)
            .steps(300)
            .withoutFiles()
            .quiet();
    try (TrainedRun run = Training.fit(settings)) {
      run.model().save(Path.of("wear-model"));
      System.out.println(run.model().predict(new float[][] {{0.9f, 18_000}, {0.1f, 3_000}}));
    }
  }
}
