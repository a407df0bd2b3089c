package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.results.records.RunChange;
import dev.garrison.runner.Main;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of 0.8.0 that relied on a default which has changed since. */
class EarlierDefaultsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"defaults", "nested-defaults", "peers"})
  @Tag("gate")
  void aStoredRunIsResumedAndRepeatedWithItsValues(String name) throws IOException {
    StoredFolder run = StoredFolder.copy("14c95fac/" + name, folder);
    Path repeated = folder.resolve("repeated");
    run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", repeated);
    run.again(0);
    run.again(0);
    assertEquals(List.of(), SavedRun.read(run.dir()).get(RunChange::all));
    for (String option : List.of("aggregator", "optimizer", "trainer")) {
      assertEquals(
          SavedRun.read(run.dir()).identity().json().get(option),
          SavedRun.read(repeated).identity().json().get(option));
    }
  }
}
