package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifespanTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10 | 20 steps, from a success of 0.9000 at step 10, evaluated every 10 steps
          25 | at most 5 steps, from a success of 0.4000 at step 30, evaluated every 10 steps
          30 | 0 steps, from a success of 0.4000 at step 30, evaluated every 10 steps
          40 | over 10 steps, from a success of 0.6000 at step 40, evaluated every 10 steps
          50 | ''
          """)
  void endsAtTheFirstSuccessBelowOneHalf(long lastAttack, String expected) {
    assertEquals(
        expected,
        AttackTracker.lifespan(
            lastAttack,
            new TreeMap<>(Map.of(0L, 0.0, 10L, 0.9, 20L, 0.5, 30L, 0.4, 40L, 0.6, 50L, 0.7))));
  }
}
