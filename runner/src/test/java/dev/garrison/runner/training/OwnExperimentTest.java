package dev.garrison.runner.training;

import static dev.garrison.runner.training.OwnRows.assertRefused;
import static dev.garrison.runner.training.OwnRows.settings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.experiments.partitions.Iid;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user's experiment gets, whichever way it is written. */
class OwnExperimentTest {
  private static RunConfigBuilder validated() {
    return settings()
        .steps(10)
        .option("validation-share", "0.2")
        .option("early-stopping", "50")
        .option("class-weights", "balanced");
  }

  /** Records what the workers were given. */
  private static final class Setup implements RunObserver {
    private List<Object> seen = List.of();

    @Override
    public void begin(ObservedRun run) {
      seen =
          List.of(
              run.shards().values().stream().mapToInt(shard -> shard.length).sum(),
              run.experiment().batchSize(),
              run.experiment().partition().order());
    }
  }

  @Test
  void aNamedExperimentGetsTheStandardOptionsWithoutDeclaringThem(@TempDir Path folder) {
    Setup setup = new Setup();
    Training.fit(
            validated().experiment(PlainTokens.class.getName()).option("batch-size", "7"), setup)
        .close();
    assertEquals(List.of(80, 7, BatchOrder.BALANCED), setup.seen);
    RunConfigBuilder skewed =
        settings()
            .steps(1)
            .experiment(PlainTokens.class.getName())
            .option("partition", "dirichlet,alpha:5")
            .runDir(folder);
    Training.fit(skewed, setup).close();
    // Soft balancing is a stage of the workers, and leaves the partition's order alone
    assertEquals(List.of(100, 20, BatchOrder.SHUFFLED), setup.seen);
    assertEquals(
        List.of("soft"), SavedRun.findIntact(folder).orElseThrow().options().all("class-weights"));
    assertRefused(
        "has a partition of its own",
        () -> Training.fit(validated().experiment(PlainTokens.class.getName() + ",parts:10")));
  }

  @Test
  void thoseOptionsBelongToTheRunsIdentity(@TempDir Path folder) {
    RunConfigBuilder stored =
        settings().steps(1).experiment(PlainTokens.class.getName()).runDir(folder);
    RunConfig plain = stored.build();
    Training.run(stored.option("batch-size", "7").build());
    assertTrue(
        assertThrows(UserException.class, () -> Training.run(plain))
            .getMessage()
            .contains("batch-size"));
  }

  @Test
  void anObjectGetsValidationClassWeightsAndAWarningOfRawColumns() {
    Dataset data = new OwnRows(300, 1).data();
    Setup setup = new Setup();
    try (TrainedRun run =
        Training.fit(
            validated().build(),
            Experiment.of(data, data, new Logistic(), 8, new Iid(OptionalInt.empty())),
            setup)) {
      assertEquals(List.of(240, 8, BatchOrder.BALANCED), setup.seen);
      assertTrue(run.outcome().warnings().toString().contains("input 3 has values around"));
    }
  }

  @Test
  void arraysGetThemToo() {
    Setup setup = new Setup();
    Training.fit(
            validated()
                .data(new OwnRows(300, 1).data())
                .option("experiment-args", "test-share:0.5")
                .option("batch-size", "7"),
            setup)
        .close();
    assertEquals(List.of(120, 7, BatchOrder.BALANCED), setup.seen);
  }

  @Test
  void aWorkersErrorKeepsItsCause() {
    assertRefused(
        "= 12 is not in [0, 2)",
        () ->
            Training.run(settings().experiment(PlainTokens.class.getName() + ",last:12").build()));
  }
}
