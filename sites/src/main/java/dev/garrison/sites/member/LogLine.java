package dev.garrison.sites.member;

import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * A line of a home's log, which the Python package shares.
 *
 * @param bytes how many left the site; empty for an event
 * @param gradients the ledger's number of them after a private update
 * @param runCost the run's part of the ledger's sum after that update
 */
@Json.Hyphenated
record LogLine(
    Instant time,
    String run,
    String kind,
    OptionalLong step,
    OptionalLong bytes,
    OptionalLong gradients,
    OptionalDouble runCost,
    Optional<String> text) {
  static final StoredJson<LogLine> JSON =
      new StoredJson<>(LogLine.class, StoredFormat.HOME_RECORDS, Json.COMPACT, "restore it");
}
