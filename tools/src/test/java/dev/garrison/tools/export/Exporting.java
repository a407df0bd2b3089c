package dev.garrison.tools.export;

/** Lets tests of other packages run {@code garrison export} in their own process. */
public final class Exporting {
  private Exporting() {}

  public static int run(String... words) {
    return Export.run(words);
  }
}
