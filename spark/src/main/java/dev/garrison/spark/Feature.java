package dev.garrison.spark;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.ml.attribute.AttributeGroup;
import org.apache.spark.ml.linalg.SQLDataTypes;
import org.apache.spark.ml.linalg.Vector;
import org.apache.spark.ml.linalg.Vectors;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.ArrayType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/**
 * A column of Spark's table that is an input of a model.
 *
 * @param elements for a vector, the column of Garrison's table that each element is; else none
 */
record Feature(String column, List<String> elements) implements Serializable {
  /** As many as Garrison's tables may have. */
  private static final int MOST_ELEMENTS = 100_000;

  /** These columns of a table. A vector's elements keep their names if no other cell has them. */
  static List<Feature> of(Dataset<?> table, List<StructField> fields, List<String> otherColumns) {
    Set<String> taken = new HashSet<>(otherColumns);
    fields.forEach(field -> taken.add(field.name()));
    List<Feature> all = new ArrayList<>();
    for (StructField field : fields) {
      List<String> names = isVector(field) ? elements(table, field, taken) : List.of();
      taken.addAll(names);
      all.add(new Feature(field.name(), names));
    }
    return all;
  }

  private static List<String> elements(Dataset<?> table, StructField field, Set<String> taken) {
    AttributeGroup group =
        field.dataType() instanceof ArrayType
            ? new AttributeGroup(field.name())
            : AttributeGroup.fromStructField(field);
    int size = group.size() >= 0 ? group.size() : firstSize(table, field.name());
    if (size < 1 || size > MOST_ELEMENTS) {
      throw new Refusal(
          "column %s: expected vectors of 1 to %d elements, got %d; assemble other features"
              .formatted(field.name(), MOST_ELEMENTS, size));
    }
    List<String> named =
        group.attributes().isEmpty()
            ? List.of()
            : Stream.of(group.attributes().get())
                .filter(element -> element.name().isDefined())
                .map(element -> element.name().get())
                .filter(name -> name.matches("\\p{L}.*\\S|\\p{L}") && !taken.contains(name))
                .distinct()
                .toList();
    List<String> names =
        named.size() == size
            ? named
            : IntStream.range(0, size).mapToObj(k -> field.name() + "_" + k).toList();
    for (String name : names) {
      if (taken.contains(name)) {
        throw new Refusal(
            "column %s: an element of %s gets that name too; rename one of the two"
                .formatted(name, field.name()));
      }
    }
    return names;
  }

  private static int firstSize(Dataset<?> table, String name) {
    return table
        .select(quoted(name))
        .javaRDD()
        .filter(row -> !row.isNullAt(0))
        .map(row -> asVector(row, 0).size())
        .take(1)
        .stream()
        .findFirst()
        .orElse(0);
  }

  /** Returns whether a column holds vectors, or arrays of numbers. */
  static boolean isVector(StructField field) {
    return field.dataType().equals(SQLDataTypes.VectorType())
        || (field.dataType() instanceof ArrayType array
            && array.elementType() instanceof NumericType);
  }

  private static Vector asVector(Row row, int position) {
    return row.get(position) instanceof Vector vector
        ? vector
        : Vectors.dense(
            row.<Number>getList(position).stream()
                .mapToDouble(element -> element == null ? Double.NaN : element.doubleValue())
                .toArray());
  }

  /**
   * The column of this name, in any case if that is clear.
   *
   * @param subject begins the refusal
   */
  static StructField find(StructType table, String name, String subject) {
    boolean exact = List.of(table.fieldNames()).contains(name);
    List<StructField> found =
        Stream.of(table.fields())
            .filter(
                field -> exact ? field.name().equals(name) : field.name().equalsIgnoreCase(name))
            .toList();
    if (found.size() != 1) {
      throw new Refusal(
          "%s: the table has %s \"%s\"; its columns are %s"
              .formatted(
                  subject,
                  found.isEmpty() ? "no column" : "several columns called",
                  name,
                  String.join(", ", table.fieldNames())));
    }
    return found.get(0);
  }

  static Column quoted(String name) {
    return functions.col("`" + name.replace("`", "``") + "`");
  }

  boolean isVector() {
    return !elements.isEmpty();
  }

  /** The columns of Garrison's table that it becomes. */
  Stream<StructField> cells(StructField field) {
    if (isVector() != isVector(field)) {
      throw new Refusal(
          "column %s is of type %s, and was %s in training; prepare it as the training table was"
              .formatted(
                  column, field.dataType().simpleString(), isVector() ? "a vector" : "no vector"));
    }
    return isVector()
        ? elements.stream()
            .map(name -> DataTypes.createStructField(name, DataTypes.DoubleType, true))
        : Stream.of(DataTypes.createStructField(column, field.dataType(), true));
  }

  /** The vector if it has the right size; for null, one whose elements are all missing. */
  Vector vectorIn(Row row, int position) {
    Vector vector = row.isNullAt(position) ? null : asVector(row, position);
    if (vector == null) {
      double[] missing = new double[elements.size()];
      Arrays.fill(missing, Double.NaN);
      return Vectors.dense(missing);
    } else if (vector.size() != elements.size()) {
      throw new Refusal(
          "column %s: expected vectors of %d elements, got one of %d; give all rows the same features"
              .formatted(column, elements.size(), vector.size()));
    }
    return vector;
  }
}
