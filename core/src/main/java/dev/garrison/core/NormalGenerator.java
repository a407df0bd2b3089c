package dev.garrison.core;

import java.util.random.RandomGenerator;

/** An algorithm that turns random bits into standard normal numbers. Thread-safe. */
public enum NormalGenerator {
  /** Gives the same numbers on every JDK. They are those of JDK 17, up to a double's last bit. */
  PORTABLE,

  /** Calls {@code nextGaussian}, whose numbers depend on the JDK. Runs before 0.6.0 used it. */
  JDK;

  /** The help text of a plugin's argument that chooses the algorithm. */
  public static final String HELP =
      "algorithm of the normal noise; portable gives the same numbers on every JDK";

  /** Returns the next standard normal number, and advances {@code random}. */
  public double next(RandomGenerator random) {
    return this == PORTABLE ? Ziggurat.nextNormal(random) : random.nextGaussian();
  }
}
