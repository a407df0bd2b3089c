package dev.garrison.testing;

/**
 * The tier that is running: the default one, or that of {@code mvn -B verify -Pfull}. A test that
 * is heavy as a whole has {@code @Tag("long")}; this class is for one that can run at two sizes.
 */
public final class Tier {
  private Tier() {}

  /** Whether all cases run, at their full size. */
  public static boolean isFull() {
    return Boolean.getBoolean("garrison.full") || Nightly.isOn();
  }

  /** The size or the cases of a test in this tier. */
  public static <T> T choose(T quick, T full) {
    return isFull() ? full : quick;
  }
}
