package dev.garrison.core;

import java.util.random.RandomGenerator;

/** An algorithm that turns random bits into standard normal numbers. Thread-safe. */
public enum NormalGenerator {
  /** Gives the same numbers on every JDK. They are those of JDK 17, up to a double's last bit. */
  PORTABLE;

  /** Returns the next standard normal number, and advances {@code random}. */
  public double next(RandomGenerator random) {
    return Ziggurat.nextNormal(random);
  }
}
