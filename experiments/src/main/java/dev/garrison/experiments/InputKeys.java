package dev.garrison.experiments;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.gson.GsonBuilder;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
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

  /** A key for each column that has inputs, by the column's name. */
  static Map<String, String> of(TableInputs table) {
    return of(
        table.columns().stream().filter(column -> column.width() > 0).map(Column::name).toList());
  }

  /** Distinct keys for distinct names. A name that is fit to be a key stays as it is. */
  static Map<String, String> of(List<String> names) {
    Set<String> taken = new HashSet<>(names);
    Map<String, String> keys = new LinkedHashMap<>();
    for (String name : names) {
      // As TensorFlow for Python rewrites a caller's keywords, so most names work there unchanged
      String base = name.replaceAll("\\W", "_").replaceFirst("^(?![A-Za-z])", "arg_");
      String key = RESERVED.contains(base) ? base + "_" : base;
      for (int number = keys.size(); !key.equals(name) && !taken.add(key); number++) {
        key = base + "_" + number;
      }
      keys.put(name, key);
    }
    return keys;
  }

  /** The text of {@link #FILE}. */
  static String toJson(TableInputs table) {
    return new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(of(table))
        + "\n";
  }
}
