package dev.garrison.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpTest {
  @ParameterizedTest
  @CsvSource({"0, 1000", "500, 2000", "3500, 5000", "1000000, 15000"})
  void endsAfterASecondWithoutCompilationOrAtTheLimit(long compiledAt, long end) {
    AtomicLong clock = new AtomicLong();
    WarmUp.of(() -> clock.addAndGet(100), clock::get, () -> Math.min(compiledAt, clock.get()));
    assertEquals(end, clock.get());
  }
}
