package dev.garrison.core.text;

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

  /** Names the first few items, like {@code cats, dogs and 3 more}. */
  public static <T> String firstFew(Collection<T> items, int max, Function<T, String> name) {
    return items.stream().limit(max).map(name).collect(Collectors.joining(", "))
        + (items.size() > max ? " and " + (items.size() - max) + " more" : "");
  }
}
