package dev.garrison.tools.sweep.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupervisorTest {
  @ParameterizedTest
  @CsvSource({"100, 1, 1, 4700", "100, 1, 7, 1100", "240, 21, 7, 240", "475, 47, 7, 5"})
  void theTimeLeftCountsTheRunsUnderWay(double spent, int done, int processes, double left) {
    assertEquals(left, Supervisor.secondsLeft(spent, done, 48, processes));
  }
}
