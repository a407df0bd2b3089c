package dev.garrison.tools.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options beside {@code --from} change a run of an earlier release as they change a new one. */
class ChangedRepetitionTest {
  @TempDir private Path folder;

  private static PluginSpec experiment(Path run, String option, String value) {
    OptionValues given = OptionValues.none().with("config", run).with(option, value);
    return RunConfig.experiment(ConfigFile.complete(given));
  }

  @ParameterizedTest
  @CsvSource({"977222c0/table, literal", "7340539/rfa,"})
  void anArgumentMayBeGiven(String run, String reading) throws IOException {
    PluginSpec spec =
        experiment(StoredFolder.copy(run, folder).dir(), "experiment-args", "batch-size:3");
    assertEquals("3", spec.args().get("batch-size"));
    assertEquals(reading, spec.args().get("reading"));
  }

  @Test
  void otherDataKeepTheShorthands() throws IOException {
    Path file = StoredFolder.copy("977222c0/table", folder).dir().resolve("run.json");
    Files.writeString(
        file,
        Files.readString(file)
            .replace(
                "\"options\": {", "\"options\": {\"model\": \"logistic\", \"batch-size\": 4,"));
    assertEquals(
        "blobs,model:logistic,batch-size:4", experiment(file, "experiment", "blobs").toString());
  }
}
