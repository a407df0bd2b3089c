package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateSweepTest {
  @Test
  @Tag("long")
  void aGridVariesEpsilonBesideAPlainRunAndSkipsWhatIsNotCovered(@TempDir Path dir)
      throws IOException {
    Path grid =
        Files.writeString(
            dir.resolve("grid.json"),
            """
            {"experiment": "blobs,features:4,classes:3", "model": "jvm-logistic", "nb-workers": 3,
             "aggregator": "average", "weights": ["equal", "examples"], "max-step": 2,
             "privacy": ["none", {"rate": 0.05, "epsilon": [1, 3]}], "tables": "--metric epsilon"}
            """);
    Outcome outcome =
        Outcome.of(() ->
            Sweep.run(
                new StopSignal(), grid.toString(), "--dir", dir.toString(), "--processes", "1"));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("2 cannot be: --weights"), outcome.err());
    assertLinesMatch(
        List.of(
            ">> headings >>",
            "equal +none +1 *",
            "equal +1 +1 +1.0000 *",
            "equal +3 +1 +3.000 *",
            ">> the others >>"),
        outcome.out().lines().toList());
  }
}
