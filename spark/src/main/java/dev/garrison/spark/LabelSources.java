package dev.garrison.spark;

import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.when;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;

/**
 * Finds the column from which a {@code StringIndexer} has made the label. It stays in the table,
 * and as an input it would give the answer away.
 */
final class LabelSources {
  /** The indexer's name for all cells that it had not seen. */
  private static final String UNKNOWN = "__unknown";

  private LabelSources() {}

  /** Those of the columns that spell the label's class in every row. May run a job. */
  static List<StructField> among(List<StructField> columns, StructField label, Dataset<?> table) {
    List<StructField> plain = columns.stream().filter(LabelSources::canBeIndexed).toList();
    List<String> classes = classes(label.metadata());
    if (plain.isEmpty() || classes.size() < 2) {
      return List.of();
    }
    Column spelled =
        functions.get(
            functions.array(classes.stream().map(functions::lit).toArray(Column[]::new)),
            Feature.quoted(label.name()).cast("int"));
    Row differences =
        table
            .where(spelled.notEqual(UNKNOWN))
            .select(
                Stream.concat(
                        plain.stream().map(one -> differences(one, spelled)),
                        Stream.of(functions.count(lit(1))))
                    .toArray(Column[]::new))
            .first();
    boolean compared = differences.getLong(plain.size()) > 0;
    return IntStream.range(0, plain.size())
        .filter(k -> compared && differences.getLong(k) == 0)
        .mapToObj(plain::get)
        .toList();
  }

  private static Column differences(StructField column, Column spelled) {
    Column same = Feature.quoted(column.name()).cast("string").eqNullSafe(spelled);
    return functions.count(when(functions.not(same), 1));
  }

  private static boolean canBeIndexed(StructField column) {
    return column.dataType() instanceof NumericType
        || column.dataType().typeName().matches("(string|char|varchar).*");
  }

  /** The names that an indexer has recorded, in the order of their numbers. */
  private static List<String> classes(Metadata label) {
    return label.contains("ml_attr") && label.getMetadata("ml_attr").contains("vals")
        ? List.of(label.getMetadata("ml_attr").getStringArray("vals"))
        : List.of();
  }
}
