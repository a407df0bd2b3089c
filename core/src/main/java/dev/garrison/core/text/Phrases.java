package dev.garrison.core.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Puts counts and lists into words for messages. */
public final class Phrases {
  private Phrases() {}

  /** Returns a number with its regular noun, like {@code 1 row} or {@code 3 rows}. */
  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Writes a number with some significant digits, and with an exponent only if it is extreme. */
  public static String rounded(double value, int digits) {
    BigDecimal number = new BigDecimal(value, new MathContext(digits)).stripTrailingZeros();
    return Math.abs(number.scale()) < 20 ? number.toPlainString() : number.toString();
  }

  /** Names the first few items, like {@code cats, dogs and 3 more}. */
  public static <T> String firstFew(Collection<T> items, int max, Function<T, String> name) {
    return items.stream().limit(max).map(name).collect(Collectors.joining(", "))
        + (items.size() > max ? " and " + (items.size() - max) + " more" : "");
  }
}
