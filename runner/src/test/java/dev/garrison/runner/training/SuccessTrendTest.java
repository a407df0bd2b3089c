package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuccessTrendTest {
  @ParameterizedTest
  @CsvSource({
    "0.9 0.01 0.01 0.01 0.02 0.02 0.03, true",
    "0.1 0.3 0.6, true",
    "0 0.3 0.6 0.6 0.6 0.61 0.59, false",
    "0 0.5 0.99, false",
    "0 0.5, false",
    "0.5, false"
  })
  void looksAtTheLastTwoThirds(String values, boolean rising) {
    NavigableMap<Long, Double> successes = new TreeMap<>();
    for (String value : Splitter.on(' ').split(values)) {
      successes.put(10L * successes.size(), Double.valueOf(value));
    }
    assertEquals(rising, AttackTracker.isRising(successes));
  }
}
