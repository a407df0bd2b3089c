package dev.garrison.tools.plot;

/** Lets tests of other packages run {@code garrison plot} in their own process. */
public final class Plotting {
  private Plotting() {}

  public static int run(String... words) {
    return Plot.run(words);
  }
}
