package dev.garrison.runner.stored;

import dev.garrison.core.OptionValues;
import dev.garrison.experiments.OneDnn;
import dev.garrison.runner.options.Flags;
import java.util.Locale;
import java.util.Optional;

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
  public static OneDnn of(Identity identity) {
    Optional<String> stored = identity.text(Flags.ONEDNN);
    if (stored.isEmpty()) {
      return OneDnn.AUTO;
    }
    return stored.get().equals(OneDnn.LARGE_TILES.toString()) ? OneDnn.LARGE_TILES : OneDnn.ALWAYS;
  }

  /** The options with a stored run's setting, unless they have their own. */
  public static OptionValues inherit(OptionValues options, Identity identity) {
    return Flags.ONEDNN.isGiven(options) || of(options) == of(identity)
        ? options
        : options.with(Flags.ONEDNN.name(), of(identity).toString());
  }
}
