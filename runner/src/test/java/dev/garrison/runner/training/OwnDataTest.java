package dev.garrison.runner.training;

import static dev.garrison.runner.training.OwnRows.assertRefused;
import static dev.garrison.runner.training.OwnRows.settings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Floats;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.models.LinearRegression;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Training on an application's arrays. */
class OwnDataTest {
  private final OwnRows rows = new OwnRows(300, 1);

  @TempDir private Path folder;

  @Test
  void arraysAreSplitAndScaledAndKeepTheirLabels() {
    try (TrainedRun run = Training.fit(settings().data(rows.data()).model("mlp,hidden:8"))) {
      assertEquals(1, run.result().evaluation().accuracy().orElseThrow());
      assertEquals("3", run.model().predict(0, 0, 6, 15_000).label());
    }
  }

  @Test
  void aRegressionAnswersInItsOwnUnits() {
    float[] prices = Floats.toArray(Stream.of(rows.x).map(row -> 500_000 + 2 * row[3]).toList());
    try (TrainedRun run =
        Training.fit(
            settings()
                .steps(150)
                .aggregator("average")
                .learningRate("fixed,initial-rate:0.2")
                .data(Dataset.of(rows.x, prices))
                .model(new LinearRegression()))) {
      // A four-hundredth of the prices' deviation
      assertEquals(520_000, run.model().predict(0, 0, 6, 10_000).value(), 100);
    }
  }

  @Test
  void testRowsOfOneClassTakeTheTrainingRowsNumbersAndScale() {
    float[][] third = {{0, 0, 6, 0}};
    try (TrainedRun run =
        Training.fit(settings().data(rows.data(), Dataset.of(third, new String[] {"3"})))) {
      assertEquals(1, run.result().evaluation().accuracy().orElseThrow());
    }
    assertRefused(
        "class \"4\"",
        () -> Training.fit(settings().data(rows.data(), Dataset.of(third, new int[] {4}))));
    assertRefused(
        "prepare all arrays alike",
        () -> Training.fit(settings().data(rows.data(), rows.data().unscaled())));
  }

  @Test
  @Tag("gate")
  void arraysResumeAndNewOnesKeepTheInitialModelsScaling() {
    RunConfigBuilder stored = settings().data(rows.data()).runDir(folder);
    Training.fit(stored).close();
    Dataset other = new OwnRows(90, 2).data();
    try (TrainedRun resumed = Training.fit(stored);
        TrainedRun tuned = Training.fit(settings().data(other).initFrom(folder))) {
      assertEquals(80, resumed.result().step());
      assertEquals(resumed.model().schema(), tuned.model().schema());
    }
    assertTrue(
        assertThrows(UserException.class, () -> Training.fit(stored.data(other)))
            .getMessage()
            .contains("another one"));
    assertRefused(
        "memory of a Java program",
        () ->
            Training.run(
                RunConfig.of(SavedRun.read(folder).options().with("checkpoint-dir", "-"))));
  }

  @Test
  void badSourcesAreNamedAndSpoilNeitherTheModelNorTheScaling() {
    OwnRows spoilt = new OwnRows(1200, 3);
    String[] raters = new String[1200];
    for (int row = 0; row < raters.length; row++) {
      raters[row] = "rater " + row % 8;
      if (row % 8 == 2) {
        spoilt.y[row] = 4 - spoilt.y[row];
      } else if (row % 8 == 5) {
        spoilt.x[row][0] *= 1e6f;
      }
    }
    try (TrainedRun run =
        Training.fit(
            settings()
                .declaredByzantine(2)
                .workers(7)
                .option("validation-share", "0.1")
                .option("keep-best")
                .data(spoilt.data().withSources(raters)))) {
      assertEquals(Set.of("rater 2", "rater 5"), Set.copyOf(run.outcome().suspectedSources()));
      assertEquals(2, run.outcome().sources().orElseThrow().tolerated());
      assertEquals(
          "[1, 3]", run.model().predict(new float[][] {{6, 0, 0, 0}, {0, 0, 6, 0}}).toString());
      Column first = ((TableInputs) run.model().schema().inputs()).columns().get(0);
      // The honest rows' deviation is 3, up to sampling
      assertEquals(3, ((Column.Numeric) first).scaling().deviation(), 0.3);
    }
    assertRefused("sources[0] is empty", () -> rows.data().withSources(new String[300]));
    Arrays.fill(raters, "the same");
    assertRefused(
        "at least 3 sources",
        () -> Training.fit(settings().data(spoilt.data().withSources(raters))));
  }

  @Test
  void mistakesNameTheirPlace() {
    assertRefused(
        "x[1][0] is NaN", () -> Dataset.of(new float[][] {{1, 2}, {Float.NaN, 2}}, new int[2]));
    assertRefused("x[1] has 1 values", () -> Dataset.of(new float[][] {{1, 2}, {1}}, new int[2]));
    assertRefused("y has 2", () -> Dataset.of(rows.x, new int[2]));
    assertRefused("y[0] is null", () -> Dataset.of(rows.x, new String[300]));
    assertRefused("empty", () -> Dataset.of(new float[0][], new int[0]));
    assertRefused("shape [3, 2]", () -> rows.data().unscaled(3, 2));
    assertRefused(
        "only the class", () -> Training.fit(settings().data(Dataset.of(rows.x, new int[300]))));
    assertRefused("without build()", () -> settings().data(rows.data()).build());
    assertRefused("needs data", () -> Training.fit(settings().model(new LinearRegression())));
    assertRefused(
        "leave one of the two out",
        () -> Training.fit(settings().data(rows.data()).experiment("blobs")));
  }
}
