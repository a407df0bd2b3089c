package dev.garrison.runner.training;

import static dev.garrison.runner.training.OwnRows.assertRefused;
import static dev.garrison.runner.training.OwnRows.settings;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.testing.QuickCases;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransposedWeightsTest {
  private static RunConfigBuilder square(String model) {
    return settings().steps(1).experiment("blobs,features:3,classes:3,model:" + model);
  }

  @ParameterizedTest
  @QuickCases({1})
  @CsvSource({"jvm-logistic, logistic", "logistic, jvm-logistic"})
  void aSquareKernelIsNotLoadedInTheOtherOrder(String stored, String other, @TempDir Path folder) {
    Training.run(square(stored).runDir(folder).build());
    assertRefused(
        "dense1/kernel transposed", () -> Training.run(square(other).initFrom(folder).build()));
    assertRefused(
        "dense1/kernel transposed",
        () -> Training.run(square(other).runDir(folder).option("resume-with-changes").build()));
    assertEquals(1, Training.run(square(stored).initFrom(folder).build()).step());
  }
}
