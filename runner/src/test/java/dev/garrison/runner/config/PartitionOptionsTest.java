package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionOptionsTest {
  private static OptionValues options(String line) {
    return Request.arguments(line.split(" ", -1));
  }

  @Test
  void theOptionsWrapThePartitionOnce() {
    OptionValues options =
        options("--dataset blobs,partition:sorted --validation-share 0.2 --class-weights balanced");
    PluginSpec spec = RunConfig.experiment(options);
    assertEquals(
        "blobs,partition:(class-balanced,of:(validation-split,share:0.2,of:sorted))",
        spec.toString());
    assertEquals(spec, RunConfig.experiment(options.with("experiment", spec)));
  }

  @Test
  void theirDefaultsChangeNothing() {
    assertEquals(
        PluginSpec.of("digits"),
        RunConfig.experiment(options("--validation-share 0 --class-weights none")));
  }

  @ParameterizedTest
  @CsvSource({"validation-share, 0.1", "class-weights, balanced"})
  void sitesWithTheirOwnCodeRefuseThemByName(String option, String value) {
    OptionValues options = options("--experiment tensors --sites fed").with(option, value);
    assertEquals(
        Optional.of(option),
        assertThrows(UserException.class, () -> RunConfig.experiment(options)).option());
  }
}
