package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GridValuesTest {
  @TempDir private Path dir;

  private Outcome plan(String part) throws IOException {
    Path grid =
        Files.writeString(
            dir.resolve("grid.json"),
            "{dataset: 'blobs,features:4', aggregator: median, nb-workers: 3, max-step: 2, cases: {"
                + part
                + "}}");
    return Outcome.of(
        () -> Sweep.run(new StopSignal(), grid.toString(), "--plan", "--dir", dir + "/sweep"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aggregator: [average,\n medain]",
        "aggregator: {name: average,\n size: 4}",
        "lr: 2.5, max-step: [4,\n 2.5]",
        "max-step: [4,\n 1.000]",
        "batch-size: [4,\n 0]",
        "model: [mlp,\n 'mlp,hiden:4']",
        "\n use-gpu: maybe",
        "\n seed: 3"
      })
  void aRefusedValueIsLocated(String part) throws IOException {
    Outcome outcome = plan(part);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("grid.json (line 2, column 2)"), outcome.err());
  }

  @Test
  void aWholeNumberMayBeWrittenWithAPoint() throws IOException {
    Outcome outcome = plan("nb-workers: [3, 3.0], max-step: [2, 2.0], batch-size: [4, 4.0]");
    assertTrue(outcome.out().contains("7 the same as another"), outcome.out() + outcome.err());
  }
}
