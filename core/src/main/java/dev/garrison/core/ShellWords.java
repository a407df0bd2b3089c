package dev.garrison.core;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a command line as a user would type it. */
public final class ShellWords {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:,=+@%-]+");

  private ShellWords() {}

  /** Joins words with spaces, quoted for a POSIX shell if necessary. */
  public static String join(List<String> words) {
    return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
  }

  /** A word, quoted for a POSIX shell if necessary. */
  public static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
