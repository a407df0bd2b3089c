package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardRowTest {
  private final byte[] row =
      ShardRow.of(StandardCharsets.UTF_8.encode("\0say \"ä\", b\0" + "1.5\0"), 2);

  @Test
  void aLineQuotesEveryCellAsStoredRunsExpect() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    new CsvRows(List.of()).writeRow(ShardRow.cells(row), new DataOutputStream(line));
    assertEquals("\"\",\"say \"\"ä\"\", b\",\"1.5\",\"\"\n", line.toString(StandardCharsets.UTF_8));
  }

  @Test
  void theHashAndTheWorkerAreThoseOfStoredRuns() {
    assertEquals(0x09431836be48f5ffL, ShardRow.hash(row));
    assertEquals(1, ShardRow.worker(row, 7));
  }
}
