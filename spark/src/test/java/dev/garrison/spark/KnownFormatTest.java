package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.garrison.core.files.StoredFormat;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownFormatTest {
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "INDEX")
  void theNumbersAreThoseThatARunWrites(KnownFormat known) {
    assertEquals(StoredFormat.valueOf(known.name()).current(), known.latest);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "0", "1.5", "\"next\"", "null", "4294967297"})
  void anUnknownFormatIsRefused(String format) throws IOException {
    JsonNode index = Json.parse("{\"format\": " + format + "}");
    Refusal refusal = assertThrows(Refusal.class, () -> KnownFormat.INDEX.check("model", index));
    assertTrue(refusal.getMessage().endsWith("upgrade Garrison"), refusal::getMessage);
  }
}
