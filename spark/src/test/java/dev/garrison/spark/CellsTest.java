package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Date;
import java.sql.Timestamp;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellsTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0.0",
    "-1200, -1200.0",
    "0.30000000000000004, 0.300000000000000",
    "-0.0012345678901234567, -0.00123456789012345",
    "1234567.8901234567, 1234567.89012345",
    "1.2345678901234567e-100, 1.23456789012345E-100",
    "999999999999999, 9.99999999999999E14",
    "-Infinity, -Infinity",
    "NaN, ''"
  })
  void aDoubleKeepsFifteenDigits(double value, String text) {
    assertEquals(text, Cells.text(value));
  }

  @Test
  void sparksOlderTypesOfDatesAreSpeltAsItsNewerOnes() {
    String time = "2024-03-31T01:30:00Z";
    assertEquals(time, Cells.text(Timestamp.from(Instant.parse(time))));
    assertEquals("2024-03-31", Cells.text(Date.valueOf("2024-03-31")));
  }
}
