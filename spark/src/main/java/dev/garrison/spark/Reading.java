package dev.garrison.spark;

import java.util.Map;
import java.util.stream.Stream;

/**
 * How a table is read and split. A resumed run keeps the way of the release that began it, and
 * records that way in the name of its manifest.
 */
enum Reading {
  /** Up to 0.9.0, guesses could remove values, rows and columns. */
  LOSSY("manifest.json", ",guesses:lossy"),
  /** 0.10.0 guessed placeholders, accepted numbered keys, and could validate without a class. */
  GUESSED_CODES("shards.json", ",codes:guessed"),
  CURRENT("workers.json", "");

  /** The name of the run's manifest. */
  final String manifest;

  /** What to append to the arguments of a table. */
  final String arguments;

  Reading(String manifest, String arguments) {
    this.manifest = manifest;
    this.arguments = arguments;
  }

  /** Takes the arguments of the data of the run that is resumed, or none. */
  static Reading of(Map<String, String> resumed) {
    return Stream.of(values())
        .filter(reading -> resumed.getOrDefault("file", "").endsWith("/" + reading.manifest))
        .findFirst()
        .orElse(CURRENT);
  }
}
