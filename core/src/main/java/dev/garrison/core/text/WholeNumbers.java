package dev.garrison.core.text;

/** Scripts that write JSON often spell the integer 5 as {@code 5.0}. */
public final class WholeNumbers {
  private WholeNumbers() {}

  /** Removes that ending. {@code 1.000} stays, since it may mean a thousand. */
  public static String plain(String text) {
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }
}
