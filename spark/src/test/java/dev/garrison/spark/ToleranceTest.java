package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToleranceTest {
  @ParameterizedTest
  @CsvSource({
    "2, 2, no faulty executor, 4",
    "4, 4, at most 1 faulty executor, 2",
    "7, 9, at most 2 faulty executors, 1",
    "7, 2, no faulty executor, 4"
  })
  void theFullestExecutorsSpendF(int nodes, int executors, String covered, int load) {
    assertEquals(
        Optional.of(
            "f=2 covers at most 2 bad sources; it covers %s in training, since one runs %d of the 7 workers"
                .formatted(covered, load)),
        Tolerance.statement(2, 7, true, nodes, executors));
  }

  @Test
  void nothingIsSaidWithoutF() {
    assertEquals(Optional.empty(), Tolerance.statement(0, 7, false, 0, 0));
  }
}
