package dev.garrison.core;

import java.util.Map;

/**
 * One argument of a plugin, as shown to people.
 *
 * @param name the key
 * @param type what a value looks like: {@code int}, {@code one of none, step}, …
 * @param range for numbers with bounds, {@code [1, 5]}; else empty
 * @param defaultValue as a user would write it; {@code required} or {@code unset} if there is none
 * @param help what it does
 */
public record ArgDescription(
    String name, String type, String range, String defaultValue, String help) {
  /** The same with another default, if the map has one under its name. */
  ArgDescription withDefault(Map<String, String> defaults) {
    String value = defaults.getOrDefault(name, defaultValue);
    return new ArgDescription(name, type, range, value, help);
  }

  /** One line: {@code m (int in [1, 9], default 3)}. */
  @Override
  public String toString() {
    String bounds = range.isEmpty() ? "" : " in " + range;
    String fallback =
        defaultValue.equals("required") || defaultValue.equals("unset")
            ? defaultValue
            : "default " + defaultValue;
    return name + " (" + type + bounds + ", " + fallback + ")";
  }
}
