package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ColumnsTest {
  @Test
  void aPositionIsNeverSpeltLikeAnotherColumnsName() {
    List<String> names = List.of("3", " 03", "x", "next year");
    Columns columns =
        new Columns(names, List.of(), List.of(), List.of(), 3, false, false, new CsvRows(names));
    assertEquals(
        List.of("3", "1", "x", "003"), IntStream.range(0, 4).mapToObj(columns::argument).toList());
  }
}
