package dev.garrison.experiments.internal.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Looks for a column by which several rows seem to belong to one person. One thread. */
final class PersonKeys {
  private static final Pattern PERSON =
      Pattern.compile(
          "(pat|patient|person|subject|participant|member|customer|client|user|student|employee)[ .-]?(id|no|nr|nbr|num|number|key|code|name)?|id|pid|mrn|ssn|u?subjid|name|e-?mail");

  private final ColumnNames names;
  private final Optional<Integer> splitBy;
  private final Map<Integer, Multiset<String>> cells = new TreeMap<>();

  PersonKeys(ColumnNames names, Optional<String> splitBy) {
    this.names = names;
    this.splitBy = splitBy.map(name -> names.resolve("split-by", name, names.size() - 1));
    for (int k = 0; k < names.size(); k++) {
      if (isSplitBy(k) || PERSON.matcher(ColumnNames.key(names.get(k))).matches()) {
        cells.put(k, HashMultiset.create());
      }
    }
  }

  private boolean isSplitBy(int column) {
    return splitBy.equals(Optional.of(column));
  }

  void add(Row row) {
    cells.forEach(
        (column, seen) -> {
          if (!MissingValues.amongNumbers(row.cell(column))) {
            seen.add(Words.same(row.cell(column)));
          }
        });
  }

  /** The most rows that share a key, for each such column in which a key repeats. */
  Map<String, Integer> repeated() {
    Map<String, Integer> most = new LinkedHashMap<>();
    cells.forEach(
        (column, seen) -> {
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
