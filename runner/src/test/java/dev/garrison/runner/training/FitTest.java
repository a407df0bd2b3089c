package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.datasets.ImageDataset;
import dev.garrison.experiments.datasets.TableDataset;
import dev.garrison.experiments.models.Linregnet;
import dev.garrison.experiments.partitions.Iid;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FitTest {
  @TempDir Path folder;

  private static RunConfigBuilder config() {
    return RunConfig.builder()
        .aggregator("average")
        .workers(1)
        .steps(150)
        .learningRate("fixed,initial-rate:0.05")
        .evaluateEvery(-1)
        .quiet()
        .withoutFiles();
  }

  /** y = 2x + 1. */
  private static Experiment line(int batchSize) {
    Dataset data =
        new TableDataset(
            new DataShape(ImmutableList.of(1), 0), new float[] {-1, 0, 1}, new float[] {-1, 1, 3});
    return Experiment.of(data, data, new Linregnet(), batchSize, new Iid(OptionalInt.empty()));
  }

  @Test
  @Tag("gate")
  void anObjectTrainsResumesAndPredictsFromItsFolder() {
    RunConfig config = config().runDir(folder).build();
    Training.fit(config, line(3)).close();
    try (TrainedRun run = Training.fit(config, line(3));
        TrainedModel loaded = TrainedModel.load(folder)) {
      assertEquals(300, run.result().step());
      assertEquals(3, run.model().predict(1).value(), 1e-2);
      assertEquals(run.model().predict(5).value(), loaded.predict(5).value());
      assertRefused("reshape it", () -> loaded.predict(5, 6));
      assertRefused("finite", () -> loaded.predict(Float.NaN));
    }
    assertRefused("batch-size", () -> Training.fit(config, line(2)));
    assertRefused(
        "object of a Java program",
        () ->
            Training.run(
                RunConfig.of(SavedRun.read(folder).options().with("checkpoint-dir", "-"))));
  }

  @Test
  void refusesASecondExperimentAndKeepsAUsersSchema() throws IOException {
    assertRefused(
        "leave it out", () -> Training.fit(config().experiment("blobs").build(), line(3)));
    Path own = Files.writeString(folder.resolve("schema.json"), "mine");
    assertRefused(
        "would replace schema.json", () -> Training.fit(config().runDir(folder).build(), line(3)));
    assertEquals("mine", Files.readString(own));
  }

  @Test
  void runningAveragesAndPixelScalingReachPredictionsAndNewRuns() throws IOException {
    byte[] pixels = new byte[2 * 28 * 28];
    new Random(1).nextBytes(pixels);
    Dataset data =
        new ImageDataset(new DataShape(ImmutableList.of(28, 28, 1), 2), pixels, new byte[] {0, 1})
            .scaled(0.4, 0.2);
    Path export = folder.resolve("export");
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      Model model = registry.create(Model.KIND, PluginSpec.of("cnn-norm"), Bindings.none());
      Experiment experiment =
          Experiment.of(data, data.subset(new int[] {0}), model, 2, new Iid(OptionalInt.empty()));
      RunConfigBuilder brief = config().steps(1).learningRate("fixed,initial-rate:1e-4");
      try (TrainedRun run =
              Training.fit(brief.option("export-dir", export.toString()).build(), experiment);
          TrainedModel loaded = TrainedModel.load(export)) {
        float[] first =
            Floats.toArray(IntStream.range(0, 28 * 28).mapToObj(i -> pixels[i] & 0xff).toList());
        assertEquals(
            run.result().evaluation().loss(),
            -Math.log(loaded.predict(first).probabilities()[0]),
            1e-5);
        Path next = folder.resolve("next");
        Training.fit(config().steps(1).initFrom(export).runDir(next).build(), experiment).close();
        try (Checkpoint start = new CheckpointStore(next, 1, 1).read(0).orElseThrow();
            Parameters initial = start.model()) {
          assertTrue(initial.state().isPresent());
          assertArrayEquals(StoredModel.read(export, 1).values(), StoredModel.flatten(initial));
        }
      }
    }
  }

  private static void assertRefused(String cause, Runnable action) {
    String message = assertThrows(UserException.class, action::run).getMessage();
    assertTrue(message.contains(cause), message);
  }
}
