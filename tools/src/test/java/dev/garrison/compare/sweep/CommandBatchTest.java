package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandBatchTest {
  @TempDir private Path folder;

  private Outcome batch(String lines) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("jobs"), lines.replace(' ', '\t').replace("DIR", folder + "/results"));
    return Outcome.of(() -> Sweep.run(new StopSignal(), "batch", file.toString()));
  }

  @Test
  void aRefusedCommandIsNamedAndTheOthersKeepTheirFiles() throws IOException {
    Outcome outcome =
        batch(
            "bad signsgd 2 logreg --sedes 1\ngood signsgd 2 logreg -net logregnet -e 1 --results DIR\n");
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("bad: error: unknown option --sedes"), outcome.err());
    assertTrue(outcome.out().matches("good\tresult: epoch=1 .*\n"), outcome.out());
    assertTrue(Files.exists(Path.of(outcome.out().strip().replaceFirst(".* dir=", ""), "acc.csv")));
    assertEquals(2, MoreFiles.listFiles(folder).size());
  }

  @Test
  void anUnknownProgramIsRefusedBeforeAnythingRuns() throws IOException {
    assertEquals(
        2, batch("good signsgd 2 logreg -net logregnet --results DIR\nbad plot\n").status());
    assertEquals(1, MoreFiles.listFiles(folder).size());
  }
}
