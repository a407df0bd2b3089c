package dev.garrison.aggregators.redundancy;

import com.google.common.math.IntMath;

/**
 * A finite field with q elements, numbered from 0; 0 and 1 are its zero and one. For a prime q
 * these are the numbers modulo q, for a prime power polynomials whose coefficients are the digits
 * of the number to the base p. Immutable, any thread.
 */
final class Field {
  private final int prime;
  private final int size;

  /** Coefficients of the polynomial that is zero, lowest first, without the leading 1. */
  private final int[] modulus;

  private Field(int prime, int size, int... modulus) {
    this.prime = prime;
    this.size = size;
    this.modulus = modulus;
  }

  /** Whether there is such a field here: for primes, 4, 8, 9 and 16. */
  static boolean exists(int size) {
    return IntMath.isPrime(size) || size == 4 || size == 8 || size == 9 || size == 16;
  }

  /**
   * The field with so many elements.
   *
   * @param size for which {@link #exists} holds
   */
  static Field of(int size) {
    return switch (size) {
      // x² + x + 1, x³ + x + 1, x² + 1, x⁴ + x + 1
      case 4 -> new Field(2, size, 1, 1);
      case 8 -> new Field(2, size, 1, 1, 0);
      case 9 -> new Field(3, size, 1, 0);
      case 16 -> new Field(2, size, 1, 1, 0, 0);
      default -> new Field(size, size, 0);
    };
  }

  int plus(int a, int b) {
    int sum = 0;
    for (int place = 1; place < size; place *= prime) {
      sum += (a / place % prime + b / place % prime) % prime * place;
    }
    return sum;
  }

  int times(int a, int b) {
    if (prime == size) {
      return (int) ((long) a * b % prime);
    }
    int product = 0;
    int shifted = a;
    for (int digits = b; digits > 0; digits /= prime) {
      for (int i = 0; i < digits % prime; i++) {
        product = plus(product, shifted);
      }
      shifted = timesX(shifted);
    }
    return product;
  }

  /** Multiplies by x, and takes the leading coefficient away with the modulus. */
  private int timesX(int a) {
    int highest = size / prime;
    int lead = a / highest;
    int rest = a % highest * prime;
    int place = 1;
    for (int coefficient : modulus) {
      int taken = (prime - lead * coefficient % prime) % prime;
      rest = plus(rest, taken * place);
      place *= prime;
    }
    return rest;
  }
}
