package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import java.util.Optional;

/**
 * Which proposals a run keeps for {@code bin/replay}.
 *
 * @param every steps between two records
 * @param bytes the maximum size of all records
 */
public record Recording(int every, long bytes) {
  /** Reads the options; empty if nothing is recorded. */
  static Optional<Recording> read(OptionValues options) {
    return options.has("record-proposals")
        ? Optional.of(
            new Recording(
                options.integer("record-proposals", 1, 1),
                options.integer("record-limit", 1000, 1) * 1_000_000L))
        : Optional.empty();
  }
}
