package dev.garrison.runner.stored;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.OptionValues;
import dev.garrison.experiments.OneDnn;
import dev.garrison.runner.options.Flags;
import java.util.Locale;

/** A run's {@code --onednn}. An identity without it means {@code auto}, as in earlier releases. */
public final class OneDnnSetting {
  private OneDnnSetting() {}

  /** What the options ask for. */
  public static OneDnn of(OptionValues options) {
    return Flags.ONEDNN
        .find(options)
        .map(text -> OneDnn.valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_')))
        .orElseGet(OneDnn::byDefault);
  }

  /** What a stored run used. */
  public static OneDnn of(JsonObject identity) {
    JsonElement stored = identity.get(Flags.ONEDNN.name());
    if (stored == null) {
      return OneDnn.AUTO;
    }
    return stored.equals(new JsonPrimitive(OneDnn.LARGE_TILES.toString()))
        ? OneDnn.LARGE_TILES
        : OneDnn.ALWAYS;
  }

  /** The options with a stored run's setting, unless they have their own. */
  public static OptionValues inherit(OptionValues options, JsonObject identity) {
    return Flags.ONEDNN.isGiven(options) || of(options) == of(identity)
        ? options
        : options.with(Flags.ONEDNN.name(), of(identity).toString());
  }
}
