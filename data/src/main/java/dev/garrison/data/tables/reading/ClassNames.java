package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Looks up classes by name, comparing them as a table's categories are compared. Immutable. */
public final class ClassNames {
  private final Map<String, Integer> byName = new HashMap<>();
  private final Map<String, Integer> byKey = new HashMap<>();

  /** Indexes a list of classes. A repeated name stands for its first position. */
  public ClassNames(List<String> names) {
    for (int k = 0; k < names.size(); k++) {
      byName.putIfAbsent(names.get(k), k);
      byKey.putIfAbsent(key(names.get(k)), k);
    }
  }

  /** Returns the position of a name, or else of another spelling of it, or else −1. */
  public int indexOf(String name) {
    Integer exact = byName.get(name);
    return exact != null ? exact : byKey.getOrDefault(key(name), -1);
  }

  /** Returns a text that is equal for all spellings of one class, such as 1 and 1.0. */
  public static String key(String name) {
    return Words.same(name);
  }

  /** Returns a text that is also equal for names that may mean one class, such as Yes and yes. */
  public static String looseKey(String name) {
    String bare = key(CharMatcher.whitespace().removeFrom(name));
    return Words.alike(
        switch (bare) {
          case "true" -> "1";
          case "false" -> "0";
          default -> bare;
        });
  }

  /** Returns whether a label is empty, or a program's marker of an empty cell, such as NA. */
  public static boolean isMissing(String label) {
    return MissingValues.amongWords(label);
  }
}
