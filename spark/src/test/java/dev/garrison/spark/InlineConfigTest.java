package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InlineConfigTest {
  private static final String JSON = "{\"experiment\": \"csv,file:café.csv\"}";

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void followsAByteOrderMark(String encoding) throws IOException {
    Path file = Files.writeString(dir.resolve("c"), "\uFEFF" + JSON, Charset.forName(encoding));
    assertEquals(List.of("--config", JSON), InlineConfig.of("--config=" + file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "X-UTF-32LE-BOM"})
  void refusesOtherEncodings(String encoding) throws IOException {
    Path file = Files.writeString(dir.resolve("c"), JSON, Charset.forName(encoding));
    Refusal refusal = assertThrows(Refusal.class, () -> InlineConfig.of("--config=" + file));
    assertTrue(refusal.getMessage().endsWith("saved as UTF-8"), refusal.getMessage());
  }

  @Test
  void readsARunsFolder() throws IOException {
    Files.writeString(dir.resolve("run.json"), JSON);
    assertEquals(List.of("--config", JSON), InlineConfig.of("--from", dir.toString()));
  }
}
