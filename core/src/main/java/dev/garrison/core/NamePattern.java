package dev.garrison.core;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An alias that gives arguments too: of {@code resnet_v1_{depth}}, {@code resnet_v1_50} gives
 * {@code depth:50}. A value starts with a letter or a digit; only the last one may have hyphens.
 * Immutable.
 */
final class NamePattern {
  private static final Pattern ARGUMENT = Pattern.compile("\\{([^}]+)}");

  private final List<String> arguments = new ArrayList<>();
  private final Pattern names;

  /**
   * @param alias text in which {@code {argument}} stands for the value of an argument
   */
  NamePattern(String alias) {

    StringBuilder pattern = new StringBuilder();
    int from = 0;
    for (MatchResult found : ARGUMENT.matcher(alias).results().toList()) {
      pattern.append(Pattern.quote(alias.substring(from, found.start())));
      arguments.add(found.group(1));
      from = found.end();
      boolean last = alias.indexOf('{', from) < 0;
      pattern.append(last ? "(\\p{Alnum}.*)" : "(\\p{Alnum}[^-]*)");
    }
    names = Pattern.compile(pattern + Pattern.quote(alias.substring(from)));
  }

  /** Whether an alias is one of these. */
  static boolean isOne(String alias) {
    return ARGUMENT.matcher(alias).find();
  }

  /** What a name gives, by argument; empty if it is not of this pattern. */
  Optional<ImmutableMap<String, String>> arguments(String name) {
    Matcher matcher = names.matcher(name);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    ImmutableMap.Builder<String, String> given = ImmutableMap.builder();
    for (int i = 0; i < arguments.size(); i++) {
      given.put(arguments.get(i), matcher.group(i + 1));
    }
    return Optional.of(given.buildOrThrow());
  }
}
