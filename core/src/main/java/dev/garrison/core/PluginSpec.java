package dev.garrison.core;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.text.Escape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a user asks for: a plugin's name and its arguments, {@code name[,key:value]*}.
 *
 * <p>A value may hold commas when it is wrapped in parentheses: {@code
 * mnist,partition:(dirichlet,alpha:0.5)}. The outermost pair is dropped. Immutable.
 *
 * @param name registered name, alias or fully qualified class name
 * @param args values by key, in the order given
 */
public record PluginSpec(String name, ImmutableMap<String, String> args) {
  private static final Pattern KEY = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

  private static final int MAX_DEPTH = 64;

  /** A plugin with no arguments given. */
  public static PluginSpec of(String name) {
    return new PluginSpec(name, ImmutableMap.of());
  }

  /**
   * Reads the one-string form.
   *
   * @throws UserException if the text is not of the grammar
   */
  public static PluginSpec parse(String text) {
    checkParentheses(text);
    List<String> parts = splitOutsideParentheses(text);
    String name = parts.get(0).trim();
    if (name.isEmpty()) {
      throw new UserException("\"" + text + "\": expected name[,key:value]*, got no name");
    }
    return of(name).with(parts.subList(1, parts.size()));
  }

  /**
   * This spec with more arguments, each {@code key:value} (AggregaThor's split form).
   *
   * @throws UserException if a token is not {@code key:value}, or a key is given twice
   */
  public PluginSpec with(List<String> tokens) {
    Map<String, String> all = new LinkedHashMap<>(args);
    for (String token : tokens) {
      checkParentheses(token);
      int colon = CharMatcher.anyOf(":=").indexIn(token);
      String key = colon < 0 ? token : token.substring(0, colon).trim();
      if (colon < 0 || !KEY.matcher(key).matches()) {
        UserException refusal =
            new UserException(name + ": expected key:value, got \"" + token + "\"");
        throw all.isEmpty() || token.isBlank()
            ? refusal
            : refusal.withRemedy("put a value with commas in parentheses, as key:(a,b)");
      }
      String value = unwrap(token.substring(colon + 1).trim());
      if (all.putIfAbsent(key, value) != null) {
        throw new UserException(name + ": argument \"" + key + "\" is given twice")
            .withRemedy(
                "give it once; if it takes a list, write %s:(%s,%s)"
                    .formatted(key, all.get(key), value));
      }
    }
    return new PluginSpec(name, ImmutableMap.copyOf(all));
  }

  /** The one-string form; {@link #parse} reads it back. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(name);
    args.forEach((key, value) -> {
      boolean wrap = value.indexOf(',') >= 0 || value.indexOf('(') >= 0;
      text.append(',').append(key).append(':').append(wrap ? "(" + value + ")" : value);
    });
    return text.toString();
  }

  /** Returns this spec without some arguments. */
  @Internal
  public PluginSpec without(Collection<String> keys) {
    Map<String, String> kept = new LinkedHashMap<>(args);
    kept.keySet().removeAll(keys);
    return new PluginSpec(name, ImmutableMap.copyOf(kept));
  }

  /** Returns this spec with those of some arguments that it lacks. */
  @Internal
  public PluginSpec withDefaults(Map<String, String> defaults) {
    Map<String, String> all = new LinkedHashMap<>(args);
    defaults.forEach(all::putIfAbsent);
    return new PluginSpec(name, ImmutableMap.copyOf(all));
  }

  private static void checkParentheses(String text) {
    int depth = 0;
    for (int i = 0; i < text.length() && depth >= 0; i++) {
      depth += nesting(text.charAt(i));
      if (depth > MAX_DEPTH) {
        throw new UserException(
            "\"%s\": more than %d levels of parentheses; nest fewer plugins"
                .formatted(Escape.excerpt(text), MAX_DEPTH));
      }
    }
    if (depth != 0) {
      throw new UserException(
          "\"" + text + "\": " + (depth < 0 ? "\")\" without \"(\"" : "\"(\" without \")\""));
    }
  }

  /** Splits a text at the commas that are in no parentheses. */
  @Internal
  public static List<String> splitOutsideParentheses(String text) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      depth += nesting(c);
      if (c == ',' && depth == 0) {
        parts.add(text.substring(start, i));
        start = i + 1;
      }
    }
    parts.add(text.substring(start));
    return parts;
  }

  /** Drops a pair of parentheses around the whole value, but not the ones of {@code (a)(b)}. */
  private static String unwrap(String value) {
    int depth = 0;
    for (int i = 0; i < value.length(); i++) {
      depth += nesting(value.charAt(i));
      if (depth == 0) {
        return i > 0 && i == value.length() - 1 ? value.substring(1, i) : value;
      }
    }
    return value;
  }

  private static int nesting(char c) {
    return c == '(' ? 1 : c == ')' ? -1 : 0;
  }

  /** This spec with an argument set, whether it had one of that name or not. */
  public PluginSpec set(String key, String value) {
    return new PluginSpec(
        name,
        ImmutableMap.<String, String>builder().putAll(args).put(key, value).buildKeepingLast());
  }

  /**
   * Builds a class whose public constructor takes only {@link Arg}s and {@link ArgGroup}s.
   *
   * @throws UserException for an unknown, missing or bad argument
   */
  public <T> T bind(Class<T> type) {
    return type.cast(PluginConstructor.of(type).create(name, args, Bindings.none()));
  }

  /**
   * Returns whether this spec names one of some plugin classes: by its registered name, an alias or
   * its class name. Where a registry is at hand, use {@link PluginRegistry#isOneOf}, which also
   * knows whether a user's plugin has taken the name.
   */
  @Internal
  public boolean isOneOf(Class<?>... types) {
    return Stream.of(types).anyMatch(this::names);
  }

  private boolean names(Class<?> type) {
    Plugin plugin = type.getAnnotation(Plugin.class);
    return Retired.namesClass(name, type)
        || name.equals(plugin.name())
        || Stream.of(plugin.aliases()).anyMatch(this::isAlias);
  }

  private boolean isAlias(String alias) {
    return NamePattern.isOne(alias)
        ? new NamePattern(alias).arguments(name).isPresent()
        : name.equals(alias);
  }

  /** The words of a chain like {@code nnm median}; at least one. */
  @Internal
  public static List<String> splitChain(String chain) {
    return List.of(chain.strip().split("\\s+", -1));
  }
}
