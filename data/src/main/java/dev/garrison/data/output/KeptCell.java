package dev.garrison.data.output;

import java.util.Optional;

/**
 * A cell of a {@link KeptColumn}.
 *
 * @param text its text, with its blanks and its spelling of accents; empty if it is missing
 * @param plain its value in a Parquet input, in the plain encoding; empty for a null and for other
 *     inputs
 */
public record KeptCell(Optional<String> text, Optional<byte[]> plain) {
  /** Returns a cell that is not missing. */
  public static KeptCell ofText(String text) {
    return new KeptCell(Optional.of(text), Optional.empty());
  }
}
