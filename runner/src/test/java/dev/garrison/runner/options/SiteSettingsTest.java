package dev.garrison.runner.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteSettingsTest {
  private static OptionValues given(String words) {
    return OptionValues.none().with("site-settings", Splitter.on('|').splitToList(words));
  }

  @Test
  void entersTheIdentityAsTypedWhateverTheOrder() {
    JsonObject identity = new JsonObject();
    HostFlags.SITE_SETTINGS.addTo(identity, given("ward=007|lr:1e-3|note=\"a b=c\""));
    assertEquals(
        "{lr=1e-3, note=\"a b=c\", ward=007}", identity.get("site-settings").getAsString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lr", "=1", "a=1|a=2", "a=x\ny", "a=1 b=2", "a=1,b=2"})
  void refusesWhatASiteWouldMisread(String words) {
    OptionValues options = given(words);
    String said =
        assertThrows(UserException.class, () -> HostFlags.SITE_SETTINGS.get(options)).getMessage();
    assertTrue(said.startsWith("--site-settings: "), said);
  }
}
