package dev.garrison.testing;

import java.util.SplittableRandom;

/**
 * Chance in tests. It is the same in every run, but for nightly ones ({@code
 * -Dgarrison.nightly=true}): they draw new seeds, which they print, and try ten times as much.
 */
public final class Nightly {
  private static final String PROPERTY = "garrison.nightly";
  private static final int MORE = 10;

  private Nightly() {}

  /** Whether this is a nightly run, in which a test may take minutes. */
  public static boolean isOn() {
    return Boolean.getBoolean(PROPERTY);
  }

  /**
   * The seed of a test.
   *
   * @param usual that of all runs but nightly ones
   */
  public static long seed(long usual) {
    long seed = isOn() ? new SplittableRandom().nextLong() : usual;
    System.out.println("seed " + seed);
    return seed;
  }

  /** How often a test tries. */
  public static int tries(int usual) {
    return isOn() ? Math.multiplyExact(usual, MORE) : usual;
  }
}
