package dev.garrison.compare.sweep.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Printed;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineTest {
  @ParameterizedTest
  @CsvSource({"20, 20", "1000, 1000", "1001, 1000"})
  void anArrayFitsSlurmsDefaultLimit(int processes, int tasks) {
    try (Printed printed = new Printed()) {
      assertEquals(tasks, Engine.arrayTasks(processes));
      assertEquals(tasks < processes, printed.err().startsWith("note: --processes: using 1000"));
    }
  }

  @ParameterizedTest
  @CsvSource({"/top10%users, /top10%%users/slurm-%A_%a.out", "/a\\b%j, /a\\\\b%j/slurm.out"})
  void aFoldersNameIsNoPartOfSlurmsPattern(String folder, String pattern) {
    assertEquals(pattern, Engine.logPattern(Path.of(folder, "list")));
  }
}
