package dev.garrison.spark;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.types.StructField;

/** Finds the columns that are no inputs, but may decide an estimator's split. */
final class SplitColumns {
  private SplitColumns() {}

  /** Returns the possible keys and times beside the features and some other columns. */
  static List<StructField> beside(
      List<Feature> features,
      List<String> others,
      Dataset<?> table,
      Library library,
      boolean lossy) {
    Dataset<?> unique = withoutRepeats(table);
    List<String> names = new ArrayList<>(List.of(unique.columns()));
    Set<String> used = new HashSet<>(others);
    for (Feature feature : features) {
      names.addAll(feature.elements());
      used.add(feature.column());
    }
    return Stream.of(unique.schema().fields())
        .filter(field -> Columns.isPlain(field) && !used.contains(field.name()))
        .filter(field ->
            Cells.holdsDates(field.dataType())
                || library.mayGroupRows(field.name())
                || (!lossy && library.namesDates(field.name())))
        .filter(field -> names.stream().filter(field.name()::equalsIgnoreCase).count() == 1)
        .toList();
  }

  /** Keeps the first column of each name, since a join often repeats its key. */
  static Dataset<?> withoutRepeats(Dataset<?> table) {
    String repeat = UUID.randomUUID().toString();
    List<String> names = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (String name : table.columns()) {
      names.add(seen.add(name) ? name : repeat);
    }
    return names.contains(repeat) ? table.toDF(names.toArray(String[]::new)).drop(repeat) : table;
  }
}
