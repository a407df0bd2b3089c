package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.sql.Date;
import java.sql.Timestamp;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CellsTest {
  @Test
  void aDoubleKeepsAllItsBitsAndAFloatItsShortestDigits() {
    assertEquals(0.1 + 0.2, ByteBuffer.wrap(new Cells().add(0.1 + 0.2).toBytes()).getDouble(1));
    assertEquals(0.1, ByteBuffer.wrap(new Cells().add(0.1f).toBytes()).getDouble(1));
  }

  @Test
  void aLongStringComesBack() {
    String name = "größe".repeat(1000);
    assertEquals(name, Cells.firstString(ByteBuffer.wrap(new Cells().add(name).add(1L).toBytes())));
  }

  @Test
  void sparksOlderTypesOfDatesAreSpeltAsItsNewerOnes() {
    String time = "2024-03-31T01:30:00Z";
    assertEquals(time, Cells.text(Timestamp.from(Instant.parse(time))));
    assertEquals("2024-03-31", Cells.text(Date.valueOf("2024-03-31")));
  }
}
