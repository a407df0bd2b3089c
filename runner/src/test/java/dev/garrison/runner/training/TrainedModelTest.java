package dev.garrison.runner.training;

import static dev.garrison.runner.training.OwnRows.assertRefused;
import static dev.garrison.runner.training.OwnRows.settings;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.schema.Label;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** Saving, loading and predicting from an application. */
class TrainedModelTest {
  private final OwnRows rows = new OwnRows(1100, 1);

  @TempDir private Path folder;

  @Test
  void aSavedModelEqualsTheRunsExportAndPredictsManyRowsFromAJar() throws IOException {
    Path saved = folder.resolve("saved");
    Path export = folder.resolve("export");
    try (TrainedRun run =
            Training.fit(
                settings()
                    .data(rows.data())
                    .option("class-weights", "balanced")
                    .option("export-dir", export.toString()));
        FileSystem jar =
            FileSystems.newFileSystem(folder.resolve("app.jar"), Map.of("create", "true"));
        Stream<Path> files = Files.walk(export)) {
      run.model().save(saved);
      assertRefused(saved + ": already exists", () -> run.model().save(saved));
      List<String> names =
          files
              .filter(Files::isRegularFile)
              .map(file -> export.relativize(file).toString())
              .toList();
      Files.createDirectories(jar.getPath("/model/variables"));
      for (String name : names) {
        assertEquals(-1, Files.mismatch(export.resolve(name), saved.resolve(name)), name);
        Files.copy(saved.resolve(name), jar.getPath("/model", name));
      }
      try (TrainedModel loaded = TrainedModel.load(jar.getPath("/model"))) {
        assertEquals(
            Stream.of(rows.x).map(row -> run.model().predict(row).label()).toList(),
            loaded.predict(rows.x).stream().map(Prediction::label).toList());
        assertEquals(List.of(), loaded.predict(new float[0][]));
        assertRefused(
            "rows[1]: has shape [1]", () -> loaded.predict(new float[][] {rows.x[0], {1}}));
        loaded.save(folder.resolve("again"));
      }
      for (String name : names) {
        assertEquals(
            -1, Files.mismatch(export.resolve(name), folder.resolve("again").resolve(name)), name);
      }
    }
    assertRefused(
        "resource /none: has no saved_model.pb",
        () -> TrainedModel.loadResource(getClass(), "/none"));
  }

  /** Doubles its first input and negates its second, once it is trained. */
  private record TwoOutputs() implements Model {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return ImmutableList.of(new Weight("factors", ImmutableList.of(2), Initializers.zeros()));
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      return pass.tf().math.mul(inputs, pass.weight());
    }
  }

  @Test
  void aModelWithSeveralOutputsPredicts() throws IOException {
    Dataset data = Dataset.of(new float[][] {{1, -1}, {-1, 1}}, new float[][] {{2, 1}, {-2, -1}});
    try (TrainedRun run =
        Training.fit(
            settings()
                .workers(1)
                .declaredByzantine(0)
                .aggregator("average")
                .learningRate("fixed,initial-rate:1")
                .data(data, data)
                .model(new TwoOutputs()))) {
      run.model().save(folder.resolve("model"));
    }
    try (TrainedModel model = TrainedModel.load(folder.resolve("model"))) {
      assertArrayEquals(new double[] {6, -5}, model.predict(3, 5).values());
      assertRefused("2 outputs", () -> model.predict(3, 5).value());
      Path table = Files.writeString(folder.resolve("new.csv"), "0,1\n3,5\n4,7\n");
      StringBuilder written = new StringBuilder();
      model.writeCsv(table, "", written);
      assertEquals("prediction_0,prediction_1\n6.0,-5.0\n8.0,-7.0\n", written.toString());
      assertRefused("cannot vote", () -> model.votes(table, "", vote -> {}));
    }
  }

  @Test
  void severalClassesHaveTheirOwnProbabilities() {
    Prediction both =
        new Prediction(
            new Label.Classes("label", ImmutableList.of("a", "b")),
            new float[] {0.25f, 0.75f, 1, 0});
    assertEquals("[b, a]", both.toString());
    assertArrayEquals(new float[] {1, 0}, both.targets().get(1).probabilities());
  }
}
