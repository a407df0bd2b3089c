package dev.garrison.spark;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The latest formats of a saved model's files. This module cannot link to {@code StoredFormat}, so
 * a test compares the numbers.
 */
enum KnownFormat {
  INDEX("spark.json", 1),
  RUN("run.json", 10),
  SCHEMA("schema.json", 7),
  DIGESTS("digests.json", 2),
  OUTCOME("outcome.json", 5);

  final String file;
  final int latest;

  KnownFormat(String file, int latest) {
    this.file = file;
    this.latest = latest;
  }

  /** Refuses the contents of this file in a model's folder, unless their format is known. */
  void check(String folder, JsonNode contents) {
    JsonNode format = contents.path("format");
    if (!format.isInt() || format.asInt() < 1) {
      throw new Refusal(
          "%s: the format of %s is not a known version number; restore the file, or upgrade Garrison"
              .formatted(folder, file));
    } else if (format.asInt() > latest) {
      throw new Refusal(
          "%s: %s has format %s, and this release reads up to format %s; upgrade Garrison"
              .formatted(folder, file, format, latest));
    }
  }
}
