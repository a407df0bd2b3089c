package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RatesTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0.0",
    "0.000123456, 0.000123",
    "0.2, 0.200",
    "1, 1.00",
    "12.34, 12.3",
    "1234.56, 1234.6"
  })
  void slowRatesKeepThreeDigits(double rate, String text) {
    assertEquals(text, TimingReport.formatRate(rate));
  }
}
