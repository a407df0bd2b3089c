package dev.garrison.aggregators.python;

import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives Python's rules and attacks their own names, for tables and figures. Files that programs
 * read keep the specs, which {@code functions.py} writes.
 */
public final class PythonNames {
  private static final Pattern SPEC =
      Pattern.compile("(?<![\\w-])python(?:,function|-attack,name|-backdoor,name):([^,\\s)]+)");

  private PythonNames() {}

  /** Returns the name of the function or object that a spec stands for; empty for other specs. */
  public static Optional<String> of(String spec) {
    Matcher matcher = SPEC.matcher(spec);
    return matcher.lookingAt() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Replaces each such spec in a text by its name. */
  public static String shown(String text) {
    return SPEC.matcher(text).replaceAll("$1");
  }

  /** The same for one of several texts, with a mark if it would then read like another. */
  public static String shownAmong(String text, Collection<String> all) {
    String name = shown(text);
    return !name.equals(text) && all.contains(name) ? name + " (Python)" : name;
  }
}
