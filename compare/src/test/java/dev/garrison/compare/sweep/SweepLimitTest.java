package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepLimitTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"seeds: 9999 | 999,900", "tune: {lr: L, seeds: 10} | 100,100"})
  void tooManyRunsAreRefusedWithTheirCount(String part, String count, @TempDir Path dir)
      throws IOException {
    Path grid =
        Files.writeString(
            dir.resolve("grid.json"),
            ("{'max-step': L, " + part + "}")
                .replace("L", IntStream.rangeClosed(1, 100).boxed().toList().toString()));
    Outcome outcome = Outcome.of(() -> Sweep.run(new StopSignal(), grid.toString(), "--plan"));
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains(count + " runs, and the limit is 100,000"), outcome.err());
  }

  @Test
  void aStoredSweepAboveTheLimitOpens(@TempDir Path dir) throws IOException {
    String entry =
        "{cell: {values: {}}, tuned: {values: {}}, seed: 1, tuning: false, key: '', obstacle: ''}";
    Files.writeString(
        dir.resolve(SweepFile.NAME),
        "{title: '', notes: [], command: '', grid: '', axes: [], entries: %s}"
            .formatted(Collections.nCopies(100_001, entry)));
    assertEquals(100_001, SweepFile.read(dir).entries().size());
  }
}
