package dev.garrison.core;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Composes the states of parts into the state of a whole: {@code part/name}. */
public final class StateNames {
  private StateNames() {}

  /** The same arrays under {@code part/name}. */
  public static Map<String, float[]> prefix(String part, Map<String, float[]> state) {
    Map<String, float[]> named = new HashMap<>();
    state.forEach((name, values) -> named.put(part + "/" + name, values));
    return named;
  }

  /** What {@link #prefix} put under {@code part}, with its own names again. */
  public static Map<String, float[]> unprefix(String part, Map<String, float[]> state) {
    Map<String, float[]> own = new HashMap<>();
    String start = part + "/";
    state.forEach((name, values) -> {
      if (name.startsWith(start)) {
        own.put(name.substring(start.length()), values);
      }
    });
    return own;
  }

  /** Returns the states of those parts that have one, each under a name and its position. */
  public static Map<String, float[]> statesOf(String name, List<?> parts) {
    Map<String, float[]> all = new HashMap<>();
    for (int k = 0; k < parts.size(); k++) {
      if (parts.get(k) instanceof Stateful part) {
        all.putAll(prefix(name + k, part.state()));
      }
    }
    return all;
  }

  /** Gives each part its share of what {@link #statesOf} returned. */
  public static void restoreAll(String name, List<?> parts, Map<String, float[]> state) {
    for (int k = 0; k < parts.size(); k++) {
      if (parts.get(k) instanceof Stateful part) {
        part.restore(unprefix(name + k, state));
      }
    }
  }
}
