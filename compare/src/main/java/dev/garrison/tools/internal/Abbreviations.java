package dev.garrison.tools.internal;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.apache.commons.cli.Options;

/**
 * Keeps abbreviations working that a later option would make ambiguous.
 *
 * @deprecated {@code Arguments.parse} does this by itself
 */
@Deprecated
public final class Abbreviations {
  private Abbreviations() {}

  /** The words, with each abbreviation spelled out that fits exactly one earlier option. */
  public static String[] expand(Options options, Set<String> later, String... words) {
    return Arrays.stream(words)
        .map(word -> spelledOut(options, later, word))
        .toArray(String[]::new);
  }

  private static String spelledOut(Options options, Set<String> later, String word) {
    String name = word.split("=", 2)[0];
    if (!name.startsWith("--")) {
      return word;
    }
    List<String> earlier =
        options.getMatchingOptions(name).stream().filter(one -> !later.contains(one)).toList();
    return earlier.size() == 1 ? "--" + earlier.get(0) + word.substring(name.length()) : word;
  }
}
