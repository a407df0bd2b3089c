package dev.garrison.experiments;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.files.Json;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.TableInputs;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The keys of a table's columns in a signature. Python makes parameters of them, and cannot load an
 * export at all if one is not an identifier.
 */
final class InputKeys {
  /** The file of an export that maps columns to keys. */
  static final String FILE = "raw-inputs.json";

  private static final ImmutableSet<String> RESERVED =
      ImmutableSet.copyOf(
          Splitter.on(' ')
              .split(
                  "False None True and as assert async await break class continue def del elif else except"
                      + " finally for from global if import in is lambda nonlocal not or pass raise return"
                      + " self try while with yield"));

  private InputKeys() {}

  /** A key for each column that a caller gives, by the column's name. */
  static Map<String, String> of(TableInputs table) {
    Set<String> marks = MissingMarks.sources(table).keySet();
    return of(
        table.columns().stream()
            .filter(column -> column.width() > 0 && !marks.contains(column.name()))
            .map(Column::name)
            .toList());
  }

  /** Distinct keys for distinct names. A name that is fit to be a key stays as it is. */
  static Map<String, String> of(List<String> names) {
    // Python names nodes without regard to case, so keys must differ in more than that
    Map<String, String> owners = new HashMap<>();
    names.stream()
        .filter(name -> identifier(name).equals(name))
        .forEach(name -> owners.putIfAbsent(name.toLowerCase(Locale.ROOT), name));
    Map<String, String> keys = new LinkedHashMap<>();
    for (String name : names) {
      String key = identifier(name);
      int number = keys.size();
      while (!owners.computeIfAbsent(key.toLowerCase(Locale.ROOT), free -> name).equals(name)) {
        key = identifier(name) + "_" + number++;
      }
      keys.put(name, key);
    }
    return keys;
  }

  /** As TensorFlow for Python rewrites a caller's keywords, so most names work there unchanged. */
  private static String identifier(String name) {
    String word = name.replaceAll("\\W", "_").replaceFirst("^(?![A-Za-z])", "arg_");
    return RESERVED.contains(word) ? word + "_" : word;
  }

  /** The text of {@link #FILE}. */
  static String toJson(TableInputs table) {
    return Json.INDENTED.text(of(table)) + "\n";
  }
}
