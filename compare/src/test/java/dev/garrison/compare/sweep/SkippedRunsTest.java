package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SkippedRunsTest {
  @Test
  void theTableNamesRunsThatSkippedMostSteps(@TempDir Path dir) throws IOException {
    Path grid =
        Files.writeString(
            dir.resolve("grid.json"),
            """
            {"experiment": "logreg", "learning-rate": 0.001, "aggregator": ["krum", "median"], "nb-workers": 5,
             "nb-decl-byz-workers": 1, "attack": "silent", "nb-real-byz-workers": 1, "max-step": 2,
             "evaluation-period": -1}
            """);
    Outcome outcome =
        Outcome.of(() ->
            Sweep.run(
                new StopSignal(), grid.toString(), "--dir", dir.toString(), "--processes", "1"));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(
        List.of(true),
        outcome
            .out()
            .lines()
            .filter(line -> line.contains("1 skipped most steps"))
            .map(line -> line.contains("krum"))
            .toList(),
        outcome.out());
  }
}
