package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.IgnoredSignals;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The runner in a process of its own, and signals that end it in order. */
@Tag("process")
@Tag("gate")
class StopBySignalTest {
  @TempDir private Path folder;

  private List<String> words() {
    return List.of(
        "--experiment",
        "logreg",
        "--lr",
        "0.001",
        "--aggregator",
        "average",
        "--nb-workers",
        "3",
        "--max-step",
        "0",
        "--checkpoint-delta",
        "-1",
        "--trace",
        "--no-progress",
        "--checkpoint-dir",
        folder.toString());
  }

  private void endedInOrder(RunningProgram process) throws Exception {
    String result = process.await("result: step=");
    String step = result.replaceFirst("result: step=(\\d+) .*", "$1");
    assertEquals(0, process.status(), process.text());
    assertTrue(Files.exists(folder.resolve("model.ckpt-" + step + ".index")), result);
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM", "HUP", "USR1", "USR2"})
  @QuickCases(2)
  void savesTheLastCheckpoint(String signal) throws Exception {
    IgnoredSignals.assumeNot(signal);
    try (RunningProgram process = Runs.start(words())) {
      process.await("step 3:");
      process.signal(signal);
      endedInOrder(process);
    }
  }

  @ParameterizedTest
  @CsvSource({"TERM, 143", "INT, 130", "HUP, 129"})
  @QuickCases(2)
  void aRunWithALengthEndsWithTheSignalsStatus(String signal, int status) throws Exception {
    IgnoredSignals.assumeNot(signal);
    List<String> words = new ArrayList<>(words());
    words.set(words.indexOf("--max-step") + 1, "1000000000");
    try (RunningProgram process = Runs.start(words)) {
      process.await("step 3:");
      process.signal(signal);
      process.await("result: step=");
      assertEquals(status, process.status(), process.text());
    }
  }

  @Test
  @Tag("long")
  void underNohupTheEndOfTheTerminalIsNoReasonToStop() throws Exception {
    try (RunningProgram process = Runs.start(List.of("nohup"), words())) {
      process.await("step 3:");
      process.signal("HUP");
      // A process that takes the signal makes one step more
      process.await("step 1000:");
      process.terminate();
      endedInOrder(process);
    }
  }
}
