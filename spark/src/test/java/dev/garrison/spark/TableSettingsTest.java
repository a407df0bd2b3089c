package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableSettingsTest {
  private static Optional<TableSettings> read(Map<String, String> conf, String... words) {
    return TableSettings.of(
        (key, otherwise) -> conf.getOrDefault(key.replace("spark.garrison.", ""), otherwise),
        List.of(words),
        2);
  }

  @Test
  void aScriptIsSplitOutsideItsStringsAndComments() {
    assertEquals(
        List.of("SET a=';\\';'", "SELECT `b;`", "SELECT * FROM parquet.`/data/t`"),
        read(
                Map.of(
                    "sql",
                    "SET a=';\\';'; /* ; */ SELECT `b;`; -- it's; over",
                    "table",
                    "/data/t",
                    "label",
                    "y"),
                "--nb-workers=4")
            .orElseThrow()
            .statements());
  }

  @Test
  void theCommandLinesWorkersGoBeforeTheConfigurations() {
    Map<String, String> conf = Map.of("table", "t", "label", "y");
    assertEquals(6, read(conf, "--config", "{\"nb-workers\": 6}").orElseThrow().workers());
    assertEquals(
        4,
        read(conf, "--config", "{\"nb-workers\": 6}", "--nb-workers", "4").orElseThrow().workers());
    assertThrows(Refusal.class, () -> read(conf, "--nb-workers", "1"));
  }

  @Test
  void aLabelWithoutATableIsRefused() {
    assertEquals(Optional.empty(), read(Map.of()));
    assertThrows(Refusal.class, () -> read(Map.of("label", "y"), "--nb-workers", "4"));
  }
}
