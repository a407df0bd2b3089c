package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ShardRowTest {
  @Test
  void aLineQuotesEveryCellAsStoredRunsExpect() {
    String row = ShardRow.of("\0say \"a\", b\0" + "1.5\0", 0);
    assertEquals("\"\",\"say \"\"a\"\", b\",\"1.5\",\"\"\n", ShardRow.line(row));
    assertEquals(ShardRow.line(ShardRow.cells(row)), ShardRow.line(row));
  }
}
