package dev.garrison.core;

import java.util.function.Supplier;

/** Lengths of arrays that are products of a user's numbers. Stateless, any thread. */
public final class ArrayLength {
  /** The longest array that every JVM makes. */
  public static final int MOST = Integer.MAX_VALUE - 8;

  private ArrayLength() {}

  /**
   * The product, if an array can be so long.
   *
   * @param what is that long, with its remedy: {@code batch-size: take a smaller one}; asked only
   *     on failure
   * @param factors not negative
   * @throws UserException if it cannot
   */
  public static int of(Supplier<String> what, long... factors) {
    double exact = 1;
    long product = 1;
    for (long factor : factors) {
      exact *= factor;
      product *= factor;
    }
    if (exact > MOST) {
      throw new UserException(
          "%s (%.3g values, an array holds at most %d)".formatted(what.get(), exact, MOST));
    }
    return (int) product;
  }
}
