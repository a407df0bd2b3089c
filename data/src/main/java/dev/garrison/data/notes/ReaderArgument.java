package dev.garrison.data.notes;

import dev.garrison.core.ShellWords;

/** Spells the table reader's arguments for messages. */
public final class ReaderArgument {
  private ReaderArgument() {}

  /** An argument as it has to be typed in a shell. */
  public static String of(String key, String value) {
    return ShellWords.quoted(
        key + ":" + (value.contains(",") || value.startsWith("(") ? "(" + value + ")" : value));
  }
}
