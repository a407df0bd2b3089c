package dev.garrison.runner.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigLinesTest {
  @Test
  void aRefusedValueIsLocatedIfItComesFromTheFile(@TempDir Path dir) throws IOException {
    String file =
        Files.writeString(dir.resolve("c.json"), "{aggregator: median,\n nb-workers: five}")
            .toString();
    String problem = "--nb-workers: expected an integer >= 1, got \"five\"";
    assertEquals(problem + "; see " + file + " (line 2, column 2)", refusal("--config", file));
    assertEquals(problem, refusal("--config", file, "--nb-workers", "five"));
  }

  private static String refusal(String... words) {
    return assertThrows(UserException.class, () -> Request.parse(words)).getMessage();
  }
}
