package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.experiments.datasets.CifarSamples;
import dev.garrison.experiments.datasets.IdxSamples;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** AggregaThor's experiments, rules, optimizers and schedules, by its names and arguments. */
@Tag("long")
class AggregaThorNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cnnet,eval-batch-size:8,nb-fetcher-threads:2,nb-batcher-threads:2,preprocessing:cifarnet | average | sgd | fixed
          mnistAttack | median | adadelta,adadelta-rho:0.9,opt-epsilon:1 | fixed,initial-rate:0.01
          mnist | average-nan | adagrad,initial-accumulator-value:0.1 | polynomial,end-rate:1e-4,decay-step:9,power:1
          mnist | averaged-median | adam,adam-beta1:0.9,adam-beta2:0.99 | exponential,decay-step:9,decay-rate:0.9
          mnist | krum-py | rmsprop | fixed
          mnist | krum-tf | sgd | fixed
          mnist | krum-co | sgd | fixed
          mnist | bulyan-py | sgd | fixed
          mnist | bulyan-co | sgd | fixed
          """)
  void eachMakesAStep(
      String experiment, String rule, String optimizer, String schedule, @TempDir Path data)
      throws IOException {
    IdxSamples.writeMnist(data);
    CifarSamples.write10(data);
    RunResult result =
        Training.run(
            RunConfig.builder()
                .experiment(experiment)
                .option("experiment-args", "batch-size:1", "data-dir:(" + data + ")")
                .aggregator(rule)
                .optimizer(optimizer)
                .learningRate(schedule)
                .workers(3)
                .option("nb-decl-byz-workers", "0")
                .steps(1)
                .withoutFiles()
                .quiet()
                .build());
    assertEquals(1, result.step() - result.skipped());
    assertTrue(Double.isFinite(result.evaluation().loss()));
  }
}
