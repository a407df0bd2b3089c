package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The rule for persons' keys, and a search for columns in which they repeat. One thread. */
public final class PersonKeys {
  /** A final ".0", zeros that lead a number, and a dash or underscore next to a letter. */
  private static final Pattern DECORATION =
      Pattern.compile("\\.0*$|(?<![0-9])0+(?=[0-9])|(?<=\\p{L})[-_]|[-_](?=\\p{L})");

  private final ColumnNames names;
  private final Optional<Integer> splitBy;
  private final Map<Integer, Multiset<String>> cells = new TreeMap<>();

  public PersonKeys(ColumnNames names, Optional<String> splitBy) {
    this.names = names;
    this.splitBy = splitBy.map(name -> names.resolve("split-by", name));
    for (int k = 0; k < names.size(); k++) {
      KeyName name = KeyName.of(names.get(k));
      if (isSplitBy(k) || name == KeyName.CERTAIN || name == KeyName.OWNER) {
        cells.put(k, HashMultiset.create());
      }
    }
  }

  /** Equal for the cells of one person; empty for a missing key. */
  static Optional<String> of(String cell) {
    return Optional.of(Words.tidy(cell))
        .filter(key -> !MissingValues.amongNumbers(key))
        .map(Words::same);
  }

  /**
   * Equal for keys that may mean one person. They are not merged, since within a unit of two
   * persons, one could replace the other's row, and so move a sum by two clipping norms.
   */
  static String alike(String key) {
    return DECORATION
        .matcher(CharMatcher.whitespace().removeFrom(key).toLowerCase(Locale.ROOT))
        .replaceAll("");
  }

  private boolean isSplitBy(int column) {
    return splitBy.equals(Optional.of(column));
  }

  public void add(Row row) {
    cells.forEach((column, seen) -> of(row.cell(column)).ifPresent(seen::add));
  }

  /** The most rows that share a key, for each such column in which a key repeats. */
  public Map<String, Integer> repeated() {
    Map<String, Integer> most = new LinkedHashMap<>();
    cells.forEach((column, seen) -> {
      int keys = seen.elementSet().size();
      // A column "member" of yes and no names nobody
      if (keys < seen.size() && (keys > 2 || isSplitBy(column))) {
        most.put(
            names.get(column),
            seen.elementSet().stream().mapToInt(seen::count).max().orElseThrow());
      }
    });
    return most;
  }
}
