package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.CommandLineOptions;
import dev.garrison.runner.training.Training;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.cli.Option;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SwitchesTest {
  private static final OptionValues RUN =
      OptionValues.none()
          .with("experiment", "logreg")
          .with("aggregator", "median")
          .with("nb-workers", 3)
          .with("max-step", 2);

  static Stream<String> switches() {
    return CommandLineOptions.all().getOptions().stream()
        .filter(option -> !option.hasArg())
        .map(Option::getLongOpt)
        .filter(RunOptions.ALL::contains);
  }

  private static OptionValues file(String name, String json) {
    return ConfigFile.complete(
        OptionValues.none().with(ConfigFile.OPTION, "{\"%s\": %s}".formatted(name, json)));
  }

  @ParameterizedTest
  @MethodSource("switches")
  void aSwitchIsOnOnlyWhereItsValueSaysSo(String name) {
    for (String off : List.of("false", "\"false\"", "\"False\"", "\"no\"", "0", "[false]", "[]")) {
      assertFalse(file(name, off).has(name), off);
    }
    for (String on : List.of("true", "\"true\"", "\"YES\"", "1")) {
      assertEquals("--" + name, file(name, on).toString(), on);
    }
    for (String neither : List.of("\"\"", "\"never\"", "2", "[true, false]")) {
      String message = assertThrows(UserException.class, () -> file(name, neither)).getMessage();
      assertTrue(message.contains("--" + name + ": expected true or false"), message);
    }
  }

  @Test
  void traceTakesAFileButNoneCalledFalse() {
    assertFalse(file("trace", "\"false\"").has("trace"));
    assertEquals(List.of("steps.json"), file("trace", "\"steps.json\"").all("trace"));
  }

  @Test
  @Tag("gate")
  void overwriteFalseResumesTheRun(@TempDir Path dir) {
    OptionValues run = RUN.with("checkpoint-dir", dir);
    assertEquals(2, Training.run(RunConfig.of(run)).step());
    assertEquals(4, Training.run(RunConfig.of(run.with(file("overwrite", "\"false\"")))).step());
    assertFalse(RunConfig.of(run.with("overwrite", false)).resuming().overwrite());
  }

  @Test
  void insecureFalseKeepsTheCredentials() {
    OptionValues run =
        RUN.with("server", "{\"ps\": [\"127.0.0.1:7000\"], \"workers\": [\"127.0.0.1:7001\"]}");
    for (OptionValues off : List.of(file("insecure", "\"false\""), run.with("insecure", false))) {
      assertTrue(RunConfig.of(run.with(off)).cluster().orElseThrow().credentials().isPresent());
    }
  }
}
