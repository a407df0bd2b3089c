package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.HostFlags;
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
    return HostFlags.RECORD_PROPOSALS
        .find(options)
        .map(every -> new Recording(every, HostFlags.RECORD_LIMIT.get(options) * 1_000_000L));
  }
}
