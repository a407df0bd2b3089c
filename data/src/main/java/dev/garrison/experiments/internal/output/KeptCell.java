package dev.garrison.experiments.internal.output;

import dev.garrison.core.internal.Internal;
import java.util.Optional;

/**
 * A cell of a {@link KeptColumn}.
 *
 * @param stored its text, with its blanks and its spelling of accents; empty if it is missing
 * @param mapped the same without the blanks around a text file's unquoted cell, unless a mapping
 *     replaces it
 * @param plain its value in a Parquet input, in the plain encoding; empty for a null and for other
 *     inputs
 * @param trimmed whether the mapped text has lost such blanks
 */
@Internal
public record KeptCell(
    Optional<String> stored, Optional<String> mapped, Optional<byte[]> plain, boolean trimmed) {
  /** Returns a cell that is not missing. */
  public static KeptCell ofText(String text) {
    return new KeptCell(Optional.of(text), Optional.of(text), Optional.empty(), false);
  }
}
