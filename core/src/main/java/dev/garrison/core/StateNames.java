package dev.garrison.core;

import java.util.HashMap;
import java.util.Map;

/** Composes the states of parts into the state of a whole: {@code part/name}. */
public final class StateNames {
  private StateNames() {}

  /** The same entries under {@code part/name}. */
  public static <V> Map<String, V> prefix(String part, Map<String, V> state) {
    Map<String, V> named = new HashMap<>();
    state.forEach((name, values) -> named.put(part + "/" + name, values));
    return named;
  }

  /** What {@link #prefix} put under {@code part}, with its own names again. */
  public static <V> Map<String, V> unprefix(String part, Map<String, V> state) {
    Map<String, V> own = new HashMap<>();
    String start = part + "/";
    state.forEach((name, values) -> {
      if (name.startsWith(start)) {
        own.put(name.substring(start.length()), values);
      }
    });
    return own;
  }
}
