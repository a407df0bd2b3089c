package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Printed;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunnerProcessTest {
  @ParameterizedTest
  @CsvSource({"kill -KILL $$, 137, true", "exit 3, 3, false", "exit 130, 130, false"})
  void onlyAKilledRunIsSpokenFor(String script, int status, boolean told) throws IOException {
    try (Printed printed = new Printed();
        RunnerProcess run = RunnerProcess.start(new ProcessBuilder("sh", "-c", script))) {
      assertEquals(status, run.ended().join());
      assertTrue(
          printed.err().matches(told ? "error: .* signal 9 .*garrison resume FOLDER .*\n" : ""),
          printed.err());
    }
  }
}
